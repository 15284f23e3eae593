// A question or a change that any broker takes.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <chrono>
#include <utility>

#include "coordinator/cli/client/asked_brokers.hpp"
#include "coordinator/cli/client/broker_agents.hpp"
#include "coordinator/cli/client/cluster_choice.hpp"
#include "coordinator/cli/output/terminal.hpp"

namespace ballast::cli {

// `ask(exchange, limit)` gives an awaitable Result<T>; of the first broker that answers. `limit` is
// that of each request. Errors: as broker_agents() and Exchange::ask().
template <class T, class Ask>
Result<T> ask_any_broker(const ClusterChoice& choice, Ask ask,
                         std::chrono::milliseconds limit = std::chrono::seconds{5}) {
    TRY(auto agents, broker_agents(choice));
    AskedBrokers brokers(std::move(agents), limit);
    Result<T> answer = fail(ErrorKind::not_found,
                            "the cluster has no brokers yet; run `ballast up` to create them");
    // ask_each() waits for it. NOLINTNEXTLINE(cppcoreguidelines-avoid-capturing-lambda-coroutines)
    const auto ask_one = [&](AskedBroker& one,
                             kafka::CallLimit each) -> boost::asio::awaitable<Result<T>> {
        CO_TRY_VOID(co_await one.exchange.negotiate(each));
        co_return co_await ask(one.exchange, each);
    };
    for (auto* const broker : brokers.all()) {
        answer = std::move(brokers.ask_each<T>({broker}, ask_one).front());
        // Some changes only the controller makes.
        if (answer || (answer.error().kind == ErrorKind::refused &&
                       answer.error().code != "NOT_CONTROLLER")) {
            break;
        }
    }
    return answer;
}

}  // namespace ballast::cli
