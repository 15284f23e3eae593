// A cluster's brokers, asked all at once, by way of their agents.
#pragma once

#include <fmt/format.h>

#include <algorithm>
#include <boost/asio/awaitable.hpp>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/steady_timer.hpp>
#include <chrono>
#include <cstdint>
#include <exception>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "common/base/result.hpp"
#include "common/kafka/exchange.hpp"
#include "common/kafka/metadata.hpp"
#include "coordinator/agents/broker_channel.hpp"

namespace ballast {

struct BrokerAgent {
    std::string name;  // "kafka-1"
    std::int32_t id = 0;
    std::unique_ptr<agent_api::Agent> api;
};

struct AskedBroker {
    explicit AskedBroker(BrokerAgent given)
        : agent(std::move(given)), channel(*agent.api), exchange(channel, "ballast") {}

    BrokerAgent agent;
    BrokerChannel channel;
    kafka::Exchange exchange;
    std::optional<Error> silence;  // why it is not asked any more
};

// Used on one thread; its calls block. Who does not answer a request within `limit` is asked no
// more, so that a frozen broker costs that time once.
class AskedBrokers {
  public:
    using List = std::vector<AskedBroker*>;

    AskedBrokers(std::vector<BrokerAgent> agents, std::chrono::milliseconds limit) : limit_(limit) {
        for (auto& agent : agents) {
            brokers_.push_back(std::make_unique<AskedBroker>(std::move(agent)));
        }
    }

    List all() const {
        List found;
        for (const auto& broker : brokers_) {
            found.push_back(broker.get());
        }
        return found;
    }

    // Null where there is no such broker.
    AskedBroker* find(std::int32_t id) const {
        const auto found = std::ranges::find_if(
            brokers_, [&](const auto& broker) { return broker->agent.id == id; });
        return found == brokers_.end() ? nullptr : found->get();
    }

    // Of each request from now on.
    void set_limit(std::chrono::milliseconds limit) { limit_ = limit; }

    // Between two questions that are the same.
    void pause(std::chrono::milliseconds time) {
        io_.restart();
        boost::asio::steady_timer timer(io_, time);
        timer.async_wait([](const boost::system::error_code&) {});
        io_.run();
    }

    // `ask(broker, limit)` gives an awaitable Result<T>; the answers are in the brokers' order. Of
    // those that are silent it is why.
    template <class T, class Ask>
    std::vector<Result<T>> ask_each(const List& brokers, Ask ask) {
        const kafka::CallLimit limit{.time = limit_, .response_bytes = kafka::kMaxMetadataFrame};
        std::vector<Result<T>> answers(
            brokers.size(), fail(ErrorKind::internal, "the request to the broker failed"));
        io_.restart();
        for (std::size_t i = 0; i < brokers.size(); ++i) {
            if (brokers[i]->silence) {
                answers[i] = std::unexpected(*brokers[i]->silence);
                continue;
            }
            boost::asio::co_spawn(
                io_, ask(*brokers[i], limit),
                [&answers, i](const std::exception_ptr& failure, Result<T> answer) {
                    if (!failure) {
                        answers[i] = std::move(answer);
                    }
                });
        }
        io_.run();
        for (std::size_t i = 0; i < brokers.size(); ++i) {
            if (answers[i] || answers[i].error().kind == ErrorKind::refused) {
                continue;
            }
            if (answers[i].error().kind == ErrorKind::timed_out) {  // by whom is not known here
                answers[i].error().message =
                    fmt::format("the broker did not respond within {} s",
                                std::chrono::duration<double>(limit_).count());
            }
            brokers[i]->silence = answers[i].error();
        }
        return answers;
    }

  private:
    boost::asio::io_context io_{1};
    std::chrono::milliseconds limit_;
    std::vector<std::unique_ptr<AskedBroker>> brokers_;
};

}  // namespace ballast
