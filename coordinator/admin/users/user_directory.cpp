#include "coordinator/admin/users/user_directory.hpp"

#include <fmt/format.h>
#include <openssl/crypto.h>

#include <algorithm>
#include <chrono>
#include <map>

#include "common/base/bytes.hpp"
#include "common/base/clock.hpp"
#include "common/tls/node_files.hpp"
#include "coordinator/admin/cluster_kafka.hpp"
#include "coordinator/credentials/client_config.hpp"
#include "coordinator/guard/requests.hpp"
#include "coordinator/pki/certificates.hpp"

namespace ballast {

Result<std::vector<kafka::ScramUser>> describe_scram_users(const AdminCluster& cluster) {
    return ask_any_broker<std::vector<kafka::ScramUser>>(
        broker_agents(cluster), [](kafka::Exchange& exchange, kafka::CallLimit limit) {
            return exchange.ask(kafka::ApiKey::describe_user_scram_credentials,
                                kafka::encode_describe_scram_users(),
                                kafka::decode_describe_scram_users, limit);
        });
}

std::vector<std::string> stored_users(const ClusterFolder& folder) {
    std::vector<std::string> names;
    std::error_code error;
    for (const auto& entry : std::filesystem::directory_iterator(users_folder(folder), error)) {
        auto name = entry.path().filename().string();
        if (is_plain_user_name(name) && entry.is_directory(error)) {
            names.push_back(std::move(name));
        }
    }
    std::ranges::sort(names);
    return names;
}

ClusterFolder folder_with_ca(const ClusterFolder& folder) {
    std::error_code error;
    return std::filesystem::exists(folder.ca_certificate(), error)
               ? folder
               : ClusterFolder{folder.coordinator().root};
}

Result<std::vector<kafka::ScramMechanism>> ClusterIssuer::mechanisms(const std::string& user) {
    TRY(const auto all,
        ask_kafka(cluster_, kafka::ApiKey::describe_user_scram_credentials,
                  kafka::encode_describe_scram_user(user), kafka::decode_describe_scram_users));
    const auto found = std::ranges::find(all, user, &kafka::ScramUser::name);
    return found == all.end() ? std::vector<kafka::ScramMechanism>{} : found->mechanisms;
}

Result<void> ClusterIssuer::set_password(const std::string& user, kafka::ScramMechanism mechanism,
                                         std::string_view password) {
    return alter(user, mechanism, password, true);
}

Result<void> ClusterIssuer::delete_password(const std::string& user,
                                            kafka::ScramMechanism mechanism) {
    return alter(user, mechanism, "", false);
}

Result<tls::Credentials> ClusterIssuer::issue_certificate(const std::string& user) {
    TRY(const auto authority, load_authority(cluster_.folder));
    return authority.issue({.name = user, .role = tls::Role::none});
}

Result<void> ClusterIssuer::alter(const std::string& user, kafka::ScramMechanism mechanism,
                                  std::string_view password, bool exists_afterwards) {
    constexpr std::size_t kSaltBytes = 12;
    if (!approval_ || (*approval_)->user != user ||
        ((*approval_)->kind == guard::UserChange::Kind::remove) == exists_afterwards) {
        return fail(ErrorKind::internal, "this change of user " + user + " has no approval",
                    "NOT_APPROVED");
    }
    auto request = request_for(*approval_, mechanism, password, random_hex(kSaltBytes));
    auto done = ask_any_broker<void>(
        broker_agents(cluster_), [&](kafka::Exchange& exchange, kafka::CallLimit limit) {
            return exchange.ask(kafka::ApiKey::alter_user_scram_credentials, request,
                                kafka::decode_alter_scram_users, limit);
        });
    OPENSSL_cleanse(request.data(), request.size());
    TRY_VOID(std::move(done));
    // KRaft brokers learn of a change after the controller has confirmed it. The next command must
    // see it, so wait for that; the change is made even if the broker stays behind.
    const SystemClock clock;
    const auto deadline = clock.steady() + std::chrono::seconds{5};
    const auto is_behind = [&] {
        const auto now = mechanisms(user);
        return now && (std::ranges::find(*now, mechanism) != now->end()) != exists_afterwards;
    };
    boost::asio::io_context io;
    while (is_behind() && clock.steady() < deadline) {
        boost::asio::steady_timer(io, std::chrono::milliseconds{50}).wait();
    }
    return {};
}

std::string unfinished_change(const std::string& name, const UserFiles& files) {
    return fmt::format(
        "a change of the password of {0} did not finish, so it is not known which password Kafka "
        "has; run `ballast user {1} {0}` again",
        name, files.password ? "rotate" : "create");
}

Result<Json::Value> list_users(const AdminCluster& cluster) {
    TRY(const auto scram, describe_scram_users(cluster));
    std::map<std::string, bool> has_password;
    for (const auto& name : stored_users(cluster.folder)) {
        has_password[name] = false;
    }
    for (const auto& user : scram) {
        has_password[user.name] = true;
    }
    const auto directory = users_folder(cluster.folder);
    ClusterIssuer issuer(cluster);
    const UserAccounts accounts(directory, {}, issuer);
    Json::Value out;
    out["users"] = Json::Value(Json::arrayValue);
    out["warnings"] = Json::Value(Json::arrayValue);
    for (const auto& [name, in_kafka] : has_password) {
        const auto files = accounts.files(name);
        Json::Value entry;
        entry["name"] = name;
        entry["certificate_ends"] = "";
        entry["has_password"] = in_kafka;
        if (files.certificate) {
            const auto ends = tls::certificate_expiry(directory / name / kUserCertificate);
            entry["certificate_ends"] = ends ? to_rfc3339(*ends) : "";
        }
        out["users"].append(std::move(entry));
        if (files.pending_password) {
            out["warnings"].append(unfinished_change(name, files));
        }
    }
    return out;
}

Json::Value credential_files_json(const CredentialFiles& files) {
    Json::Value out(Json::objectValue);
    for (const auto& [name, text] : files) {
        out[name] = text;
    }
    return out;
}

}  // namespace ballast
