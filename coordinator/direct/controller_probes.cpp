#include "coordinator/direct/controller_probes.hpp"

#include <fmt/format.h>
#include <boost/asio/this_coro.hpp>

#include "common/kafka/connection.hpp"
#include "common/kafka/migration_flag.hpp"
#include "common/net/address.hpp"
#include "common/net/connect.hpp"
#include "common/net/pause.hpp"
#include "coordinator/agents/broker_channel.hpp"
#include "coordinator/direct/controller_state.hpp"

namespace ballast::coordinator {

namespace net = boost::asio;

net::awaitable<Fetching> await_fetch(agent_api::Agent& broker, std::int32_t controller,
                                     std::chrono::milliseconds limit) {
    constexpr std::chrono::milliseconds kTwoFetches{1300};
    constexpr std::chrono::milliseconds kPause{150};
    BrokerChannel channel(broker);
    kafka::Exchange exchange(channel, "ballast");
    if (!co_await exchange.negotiate({.time = limit})) {
        co_return Fetching::unknown;
    }
    const auto describe = [&] {
        return exchange.ask(kafka::ApiKey::describe_quorum, kafka::encode_describe_quorum(),
                            kafka::decode_any_describe_quorum, {.time = limit});
    };
    const auto first = co_await describe();
    const auto ends = SystemClock().steady() + kTwoFetches;
    for (auto later = first; later; later = co_await describe()) {
        if (const auto found = fetching_of(controller, *first, *later);
            found || SystemClock().steady() >= ends) {
            co_return found.value_or(Fetching::no);
        }
        co_await async_pause(kPause);
    }
    co_return Fetching::unknown;
}
net::awaitable<PortReading> ControllerPort::read(http::Endpoint address, tls::Context context,
                                                 std::chrono::milliseconds limit) {
    using enum PortState;
    if (address.address.empty()) {
        co_return PortReading{.problem = "Kafka does not report its address"};
    }
    const auto executor = co_await net::this_coro::executor;
    const auto now = SystemClock().steady();
    if (now < next_handshake_) {
        net::ip::tcp::socket socket(executor);
        const auto failed = co_await connect_to(socket, address.address, address.port, limit);
        if (failed && !*failed) {
            co_return PortReading{.state = listens};
        }
        next_handshake_ = {};
    }
    kafka::Connection connection(executor);
    connection.use_tls(uses_tls_ ? context : nullptr, certificate_name(address.address));
    const auto opened = co_await connection.connect(address.address, address.port, limit);
    if (opened) {
        const auto& supported = connection.api_versions().supported;
        co_return PortReading{
            .state = answers,
            .version = kafka::release_of(supported),
            .migrates = kafka::level_of(supported, kafka::kZooKeeperMigration) > 0};
    }
    const auto& error = opened.error();
    const auto problem = fmt::format("the connection to {} failed: {}",
                                     with_port(address.address, address.port), error.message);
    if (!connection.has_reached_port()) {
        co_return PortReading{.state = error.code == "CONNECTION_REFUSED" ? refused : unreachable,
                              .problem = problem};
    }
    if (error.kind == ErrorKind::timed_out) {
        co_return PortReading{.state = hangs, .problem = problem};
    }
    // Plaintext comes first, because Kafka takes a TLS handshake for a request of 350 MB.
    if (!uses_tls_ && error.code != "BAD_FRAME") {
        co_return PortReading{.problem = problem};
    }
    uses_tls_ = !uses_tls_ && context != nullptr;
    if (uses_tls_) {
        co_return co_await read(std::move(address), std::move(context), limit);
    }
    next_handshake_ = now + std::chrono::minutes{10};
    co_return PortReading{.state = listens};
}

}  // namespace ballast::coordinator
