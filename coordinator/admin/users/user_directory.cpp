#include "coordinator/admin/users/user_directory.hpp"

#include <fmt/format.h>
#include <openssl/crypto.h>

#include <algorithm>
#include <chrono>
#include <map>
#include <set>

#include "common/base/bytes.hpp"
#include "common/base/clock.hpp"
#include "common/base/collect.hpp"
#include "common/tls/node_files.hpp"
#include "coordinator/admin/cluster_kafka.hpp"
#include "coordinator/admin/users/revoked_users.hpp"
#include "coordinator/contract/messages.hpp"
#include "coordinator/credentials/client_config.hpp"
#include "coordinator/guard/requests.hpp"
#include "coordinator/pki/certificates.hpp"
#include "coordinator/state/revocation_file.hpp"

namespace ballast {
namespace {

constexpr std::size_t kSaltBytes = 12;

using ScramOutcomes = std::map<std::string, Result<void>>;

// With ZooKeeper, this error makes ask_any_broker() try the next broker.
Result<ScramOutcomes> decode_from_controller(std::string_view body) {
    TRY(auto outcomes, kafka::decode_scram_outcomes(body));
    for (const auto& [user, outcome] : outcomes) {
        if (!outcome && outcome.error().code == "NOT_CONTROLLER") {
            return std::unexpected(outcome.error());
        }
    }
    return outcomes;
}

boost::asio::awaitable<Result<std::vector<kafka::ScramUser>>> ask_scram_users(
    kafka::Exchange& exchange, std::string request, kafka::CallLimit limit) {
    CO_TRY_VOID(co_await exchange.negotiate(limit));
    co_return co_await exchange.ask(kafka::ApiKey::describe_user_scram_credentials,
                                    std::move(request), kafka::decode_describe_scram_users, limit);
}

Result<std::vector<kafka::ScramUser>> scram_users_of_any_broker(const AdminCluster& cluster,
                                                                const std::string& request) {
    const auto answers = scram_users_by_broker(cluster, request);
    if (answers.empty()) {  // This waits longer, and has the error.
        return ask_kafka(cluster, kafka::ApiKey::describe_user_scram_credentials, request,
                         kafka::decode_describe_scram_users);
    }
    std::map<std::string, std::set<kafka::ScramMechanism>> merged;
    for (const auto& [broker, users] : answers) {
        for (const auto& user : users) {
            merged[user.name].insert(user.mechanisms.begin(), user.mechanisms.end());
        }
    }
    return to_vector(merged, [](const auto& user) {
        return kafka::ScramUser{.name = user.first, .mechanisms = to_vector(user.second)};
    });
}

}  // namespace

std::map<std::string, std::vector<kafka::ScramUser>> scram_users_by_broker(
    const AdminCluster& cluster, const std::string& request) {
    AskedBrokers brokers(broker_agents(cluster), std::chrono::seconds{1});
    const auto all = brokers.all();
    auto answers = brokers.ask_each<std::vector<kafka::ScramUser>>(
        all, [&](AskedBroker& one, kafka::CallLimit limit) {
            return ask_scram_users(one.exchange, request, limit);
        });
    std::map<std::string, std::vector<kafka::ScramUser>> users;
    for (std::size_t i = 0; i < all.size(); ++i) {
        if (answers[i]) {
            users[all[i]->agent.name] = *std::move(answers[i]);
        }
    }
    return users;
}

Result<std::vector<kafka::ScramUser>> describe_scram_users(const AdminCluster& cluster) {
    return scram_users_of_any_broker(cluster, kafka::encode_describe_scram_users());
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

Result<void> ClusterIssuer::look_up(const std::vector<std::string>& users) {
    if (users.empty()) {  // An empty list would mean all.
        return {};
    }
    TRY(auto found, scram_users_of_any_broker(cluster_, kafka::encode_describe_scram_users(users)));
    for (const auto& user : users) {
        looked_up_[user].clear();
    }
    for (auto& user : found) {
        looked_up_[user.name] = std::move(user.mechanisms);
    }
    return {};
}

Result<std::vector<kafka::ScramMechanism>> ClusterIssuer::mechanisms(const std::string& user) {
    TRY_VOID(looked_up_.contains(user) ? Result<void>() : look_up({user}));
    return std::move(looked_up_.extract(user).mapped());
}

Outcomes ClusterIssuer::set_passwords(kafka::ScramMechanism mechanism,
                                      std::vector<kafka::ScramPassword> passwords) {
    std::vector<std::string> users;
    const auto& revoked = revocations();
    for (auto& one : passwords) {
        one.salt = random_hex(kSaltBytes);
        // This tells agent/extensions/Revocation.java that the password is newer than the
        // revocation, so that its next rotation closes no connection. Anybody can see a salt.
        if (const auto entry = revoked.find(one.user); entry != revoked.end()) {
            one.salt = fmt::format("{:x}-{}", entry->second.number & 0xffffff, one.salt);
        }
        users.emplace_back(one.user);
    }
    auto request = guard::request_for(approvals_, mechanism, passwords);
    if (!request) {
        return Outcomes(users.size(), std::unexpected(request.error()));
    }
    auto outcomes = outcomes_by_key(
        users, ask_any_broker<ScramOutcomes>(
                   broker_agents(cluster_), [&](kafka::Exchange& exchange, kafka::CallLimit limit) {
                       return exchange.ask(kafka::ApiKey::alter_user_scram_credentials, *request,
                                           decode_from_controller, limit);
                   }));
    OPENSSL_cleanse(request->data(), request->size());
    continue_batch(users, outcomes, [&](const std::vector<std::string>& changed) {
        await_brokers(changed, mechanism, true);
        return Outcomes(changed.size());
    });
    return outcomes;
}

Result<void> ClusterIssuer::delete_passwords(const std::vector<std::string>& users,
                                             kafka::ScramMechanism mechanism) {
    TRY(const auto requests, guard::removal_requests(approvals_, mechanism, users));
    for (const auto& request : requests) {
        TRY_VOID(ask_kafka(cluster_, kafka::ApiKey::alter_user_scram_credentials, request,
                           kafka::decode_alter_scram_users));
    }
    await_brokers(users, mechanism, false);
    return {};
}

void ClusterIssuer::keep_revocations() {
    revocations();
    keeps_revocations_ = true;
}

const Revocations& ClusterIssuer::revocations() {
    if (!keeps_revocations_) {
        revocations_ = read_revocations(cluster_.folder);
    }
    return revocations_;
}

Result<tls::Credentials> ClusterIssuer::issue_certificate(const std::string& user) {
    TRY(const auto authority, load_authority(cluster_.folder));
    const auto revoked_until = certificates_revoked_until(revocations(), user);
    TRY(auto made,
        authority.issue({.name = user, .role = tls::Role::none, .begins_after = revoked_until}));
    TRY_VOID(keep_latest_certificate(cluster_.folder, user, made.certificate));
    return made;
}

bool ClusterIssuer::is_certificate_revoked(const std::string& user) {
    return has_revoked_certificate(cluster_.folder, revocations(), user);
}

// KRaft brokers learn of a change after the controller has confirmed it. The next command must see
// it, so this waits for that; the change is made even if a broker stays behind.
void ClusterIssuer::await_brokers(const std::vector<std::string>& users,
                                  kafka::ScramMechanism mechanism, bool exists) {
    const SystemClock clock;
    const auto deadline = clock.steady() + std::chrono::seconds{5};
    const auto differs = [&](const auto& answer) {
        const auto have_it =
            std::ranges::count_if(answer.second, [&](const kafka::ScramUser& user) {
                return std::ranges::count(user.mechanisms, mechanism) > 0;
            });
        return have_it != (exists ? std::ssize(users) : 0);
    };
    const auto is_behind = [&] {
        return std::ranges::any_of(
            scram_users_by_broker(cluster_, kafka::encode_describe_scram_users(users)), differs);
    };
    boost::asio::io_context io;
    while (is_behind() && clock.steady() < deadline) {
        boost::asio::steady_timer(io, std::chrono::milliseconds{10}).wait();
    }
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
    const auto revoked = read_revocations(cluster.folder);
    api::UserList out;
    for (const auto& [name, in_kafka] : has_password) {
        const auto files = accounts.files(name);
        api::ListedUser entry{.name = name, .has_password = in_kafka};
        if (files.certificate) {
            const auto ends = tls::certificate_expiry(directory / name / kUserCertificate);
            entry.certificate_ends = ends ? to_rfc3339(*ends) : "";
        }
        out.users.push_back(std::move(entry));
        // A change that still runs holds the lock.
        if (files.pending_password && !is_locked(cluster.folder.state_lock()) &&
            accounts.files(name).pending_password) {
            out.warnings.push_back(unfinished_change(name, files));
        }
        if (has_revoked_certificate(cluster.folder, revoked, name)) {
            out.warnings.push_back(revoked_certificate_warning(name));
        }
    }
    return api::write(out);
}

Json::Value credential_files_json(const CredentialFiles& files) {
    Json::Value out(Json::objectValue);
    for (const auto& [name, text] : files) {
        out[name] = text;
    }
    return out;
}

}  // namespace ballast
