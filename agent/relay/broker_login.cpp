#include "agent/relay/broker_login.hpp"

#include <boost/asio/this_coro.hpp>
#include <utility>

#include "agent/config/server_properties.hpp"
#include "common/base/files.hpp"
#include "common/net/address.hpp"

namespace ballast::agent {

namespace net = boost::asio;

BrokerLogin BrokerLogin::of(const NodeIdentity& identity) {
    return {.name = identity.name,
            .address = loopback_of(identity.address),
            .password = identity.secrets_dir / "agent.password"};
}

net::awaitable<Result<kafka::Connection>> log_in(BrokerLogin login, std::string client_id,
                                                 std::chrono::milliseconds limit) {
    auto password = read_file(login.password);
    if (!password) {
        co_return fail(ErrorKind::unreachable,
                       "the broker has not been started yet: " + password.error().message);
    }
    kafka::Connection connection(co_await net::this_coro::executor, std::move(client_id));
    CO_TRY_VOID(co_await connection.connect(login.address, login.port, limit));
    CO_TRY_VOID(co_await connection.authenticate_plain(kAgentUser, *std::move(password), limit));
    co_return connection;
}

}  // namespace ballast::agent
