#include "agent/relay/peer_login.hpp"

#include <boost/asio/this_coro.hpp>

#include "agent/config/listener_security.hpp"
#include "agent/secrets/agent_credentials.hpp"
#include "common/base/clock.hpp"
#include "common/base/files.hpp"
#include "common/base/time_left.hpp"
#include "common/cluster/replication_password.hpp"
#include "common/document/controller_listeners.hpp"

namespace ballast::agent {
namespace {

// Without an authority: in clear.
Result<PeerLogin> read_peer_login(std::uint16_t port, const std::filesystem::path& password,
                                  const std::filesystem::path& authority) {
    TRY(const auto secret, read_file(password));
    PeerLogin login{.port = port, .password = parse_replication_passwords(secret).current};
    if (!authority.empty()) {
        TRY(login.tls, tls::client_context({.ca = authority}));
    }
    return login;
}

}  // namespace

Result<PeerLogin> PeerLogin::for_brokers(const NodeFolder& folders,
                                         const document::BrokersListener& listener) {
    return read_peer_login(listener.port, replication_password(folders),
                           listener.tls ? folders.ca_certificate() : "");
}

Result<PeerLogin> PeerLogin::for_quorum(const NodeFolder& folders) {
    TRY(const auto properties, read_file(folders.config() / file_name::kServerProperties));
    const auto open = document::controller_listeners_in(properties);
    return for_brokers(folders,
                       open.empty() ? document::original_controller_listener() : open.front());
}

Result<PeerLogin> PeerLogin::for_controllers(const NodeIdentity& controller) {
    const auto& secrets = controller.secrets_dir;
    std::error_code error;
    const bool has_tls = std::filesystem::exists(secrets / kControllerTls, error);
    const bool has_moved = std::filesystem::exists(secrets / kControllerMoved, error);
    return read_peer_login(has_moved ? ports::kControllerMoved : ports::kController,
                           secrets / kControllerPassword,
                           has_tls ? secrets / kOwnStore.authority : "");
}

boost::asio::awaitable<Result<kafka::Connection>> log_in_as_peer(PeerLogin login, std::string host,
                                                                 std::string address,
                                                                 std::chrono::milliseconds limit) {
    const auto until = SystemClock().steady() + limit;
    kafka::Connection connection(co_await boost::asio::this_coro::executor, "ballast-agent");
    if (login.tls) {
        connection.use_tls(login.tls, host);
    }
    CO_TRY_VOID(co_await connection.connect(std::move(address), login.port, limit));
    CO_TRY_VOID(co_await connection.authenticate_plain(kBrokerUser, std::move(login.password),
                                                       time_left(until)));
    co_return connection;
}

}  // namespace ballast::agent
