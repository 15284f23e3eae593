#include "coordinator/agents/controller_links.hpp"

#include "common/kafka/describe_quorum.hpp"
#include "coordinator/agents/broker_channel.hpp"
#include "coordinator/agents/concurrent_calls.hpp"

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
    std::vector<net::awaitable<void>> probes;
    probes.reserve(brokers.size());
    for (const auto& [id, broker] : brokers) {
        probes.push_back(probe_link(broker, limit));
    }
    co_await run_concurrently(std::move(probes));
}

}  // namespace ballast::coordinator
