#include "coordinator/agents/controller_links.hpp"

#include <boost/asio/as_tuple.hpp>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/deferred.hpp>
#include <boost/asio/experimental/parallel_group.hpp>
#include <boost/asio/this_coro.hpp>
#include <boost/asio/use_awaitable.hpp>

#include "common/kafka/describe_quorum.hpp"
#include "coordinator/agents/broker_channel.hpp"

namespace ballast::coordinator {

namespace net = boost::asio;

namespace {

net::awaitable<void> probe_link(agent_api::Agent* broker, std::chrono::milliseconds limit) {
    BrokerChannel channel(*broker);
    kafka::Exchange exchange(channel, "ballast-coordinator");
    // The response does not matter. The broker keeps trying after this call has given up.
    (void)co_await exchange.exchange(kafka::ApiKey::describe_quorum, 0,
                                     kafka::encode_describe_quorum(), {.time = limit});
}

}  // namespace

net::awaitable<void> probe_controller_links(std::map<std::int32_t, agent_api::Agent*> brokers,
                                            std::chrono::milliseconds limit) {
    const auto executor = co_await net::this_coro::executor;
    std::vector<decltype(net::co_spawn(executor, probe_link(nullptr, limit), net::deferred))>
        probes;
    probes.reserve(brokers.size());
    for (const auto& [id, broker] : brokers) {
        probes.push_back(net::co_spawn(executor, probe_link(broker, limit), net::deferred));
    }
    if (!probes.empty()) {
        co_await net::experimental::make_parallel_group(std::move(probes))
            .async_wait(net::experimental::wait_for_all(), net::as_tuple(net::use_awaitable));
    }
}

}  // namespace ballast::coordinator
