// How the measurements that a user requests ask Kafka and the agents.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/this_coro.hpp>
#include <chrono>
#include <exception>
#include <functional>
#include <string>
#include <vector>

#include "common/net/pause.hpp"
#include "coordinator/agents/broker_channel.hpp"
#include "coordinator/plan/changes/generations.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/reconcile/gate/gate.hpp"

namespace ballast::coordinator {

// Sends one request to a broker that responds. Errors: unreachable, and those of kafka::Exchange.
template <class T>
boost::asio::awaitable<Result<T>> ask_responding_broker(const GateParts& parts,
                                                        BrokerChannel::Use use, kafka::ApiKey key,
                                                        std::string body,
                                                        Result<T> (*decode)(std::string_view)) {
    constexpr kafka::CallLimit kLimit{.time = std::chrono::seconds{5}};
    const auto view = parts.view();
    CO_TRY_VOID(check_not_replaced(*view));
    auto* const agent = has_fresh_metadata(*view) ? parts.agent(view->kafka.from) : nullptr;
    if (agent == nullptr) {
        co_return fail(ErrorKind::unreachable, "no broker responds; see `ballast health`");
    }
    BrokerChannel channel(*agent, use);
    kafka::Exchange exchange(channel, "ballast-coordinator");
    CO_TRY_VOID(co_await exchange.negotiate(kLimit));
    co_return co_await exchange.ask(key, std::move(body), decode, kLimit);
}

// Asks all nodes at once, hands each answer to `take`, and returns after the last one.
template <class T>
boost::asio::awaitable<void> ask_nodes_at_once(
    std::vector<std::string> nodes,
    std::function<boost::asio::awaitable<Result<T>>(const std::string&)> ask,
    std::function<void(const std::string&, const Result<T>&)> take) {
    const auto executor = co_await boost::asio::this_coro::executor;
    auto open = nodes.size();
    for (const auto& node : nodes) {
        boost::asio::co_spawn(executor, ask(node),
                              [&](const std::exception_ptr& thrown, const Result<T>& answer) {
                                  if (thrown) {
                                      std::rethrow_exception(thrown);
                                  }
                                  take(node, answer);
                                  --open;
                              });
    }
    while (open > 0) {
        co_await async_pause(std::chrono::milliseconds{20});
    }
}

}  // namespace ballast::coordinator
