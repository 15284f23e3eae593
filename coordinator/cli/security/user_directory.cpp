#include "coordinator/cli/security/user_directory.hpp"

#include <openssl/crypto.h>

#include <algorithm>
#include <chrono>

#include "common/base/bytes.hpp"
#include "common/base/clock.hpp"
#include "common/tls/node_files.hpp"
#include "coordinator/admin/users/client_config.hpp"
#include "coordinator/cli/client/any_broker.hpp"
#include "coordinator/pki/certificates.hpp"

namespace ballast::cli {
namespace {

Result<std::vector<kafka::ScramUser>> describe_scram_users(const ClusterChoice& choice) {
    return ask_any_broker<std::vector<kafka::ScramUser>>(
        choice, [](kafka::Exchange& exchange, kafka::CallLimit limit) {
            return exchange.ask(kafka::ApiKey::describe_user_scram_credentials,
                                kafka::encode_describe_scram_users(),
                                kafka::decode_describe_scram_users, limit);
        });
}

}  // namespace

Result<std::vector<kafka::ScramMechanism>> ClusterIssuer::mechanisms(const std::string& user) {
    TRY(const auto all, describe_scram_users(choice_));
    const auto found = std::ranges::find(all, user, &kafka::ScramUser::name);
    return found == all.end() ? std::vector<kafka::ScramMechanism>{} : found->mechanisms;
}

Result<void> ClusterIssuer::set_password(const std::string& user, kafka::ScramMechanism mechanism,
                                         std::string_view password) {
    constexpr std::size_t kSaltBytes = 12;
    return alter(kafka::encode_set_scram_user(user, mechanism, password, random_hex(kSaltBytes)),
                 user, mechanism, true);
}

Result<void> ClusterIssuer::delete_password(const std::string& user,
                                            kafka::ScramMechanism mechanism) {
    return alter(kafka::encode_delete_scram_user(user, mechanism), user, mechanism, false);
}

Result<tls::Credentials> ClusterIssuer::issue_certificate(const std::string& user) {
    TRY(const auto authority, load_authority(folder_));
    return authority.issue({.name = user, .role = tls::Role::none});
}

Result<void> ClusterIssuer::alter(std::string request, const std::string& user,
                                  kafka::ScramMechanism mechanism, bool exists_afterwards) {
    auto done =
        ask_any_broker<void>(choice_, [&](kafka::Exchange& exchange, kafka::CallLimit limit) {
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

Result<std::map<std::string, ListedUser>> list_users(const ClusterChoice& choice,
                                                     const ClusterFolder& folder) {
    TRY(const auto scram, describe_scram_users(choice));
    std::map<std::string, ListedUser> users;
    for (const auto& user : scram) {
        users[user.name].has_password = true;
    }
    std::error_code error;
    for (const auto& entry : std::filesystem::directory_iterator(users_folder(folder), error)) {
        const auto name = entry.path().filename().string();
        if (!is_plain_user_name(name)) {
            continue;
        }
        auto& user = users[name];
        if (const auto ends = tls::certificate_expiry(entry.path() / kUserCertificate)) {
            user.certificate_ends = to_rfc3339(*ends);
        }
    }
    return users;
}

}  // namespace ballast::cli
