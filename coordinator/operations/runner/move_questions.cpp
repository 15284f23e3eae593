#include "coordinator/operations/runner/move_questions.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "common/kafka/list_offsets.hpp"
#include "common/net/pause.hpp"
#include "coordinator/agents/broker_channel.hpp"
#include "coordinator/agents/concurrent_calls.hpp"
#include "coordinator/agents/replica_moves.hpp"
#include "coordinator/agents/topic_traffic.hpp"
#include "coordinator/operations/moves/move_limits.hpp"
#include "coordinator/operations/moves/replica_failures.hpp"

namespace ballast::coordinator {
namespace {

agent_api::Agent* serving_agent(const BrokerQuestions& brokers, std::int32_t broker) {
    return serving_broker(brokers.view(), broker) == nullptr
               ? nullptr
               : brokers.agent(fmt::format("kafka-{}", broker));
}

bool awaits_leader(const kafka::ListedOffset& offset) {
    constexpr std::int16_t kNotLeaderOrFollower = 6;
    constexpr std::int16_t kOffsetNotAvailable = 78;
    return offset.error == kNotLeaderOrFollower || offset.error == kOffsetNotAvailable;
}

boost::asio::awaitable<void> read_disk(agent_api::Agent& agent,
                                       const std::vector<kafka::TopicPartitions>& topics,
                                       std::chrono::milliseconds limit,
                                       std::map<std::int32_t, DiskUse>& into, std::int32_t broker) {
    if (auto use = co_await read_disk_use(agent, topics, limit)) {
        into[broker] = *std::move(use);
    }
}

}  // namespace

boost::asio::awaitable<std::map<std::int32_t, DiskUse>> read_disks(BrokerQuestions brokers,
                                                                   Step::Asked asked) {
    std::map<std::int32_t, DiskUse> told;
    std::vector<boost::asio::awaitable<void>> reads;
    for (const auto& [broker, topics] : asked) {
        if (auto* const agent = serving_agent(brokers, broker)) {
            reads.push_back(read_disk(*agent, topics, brokers.limit, told, broker));
        }
    }
    co_await run_concurrently(std::move(reads));
    co_return told;
}

boost::asio::awaitable<BusyTopics> read_traffic(BrokerQuestions brokers,
                                                std::vector<std::string> nodes) {
    const auto until = brokers.view().now + std::chrono::seconds{10};
    BusyTopics busy;
    for (const auto& node : nodes) {
        auto* const agent = brokers.agent(node);
        if (agent == nullptr || brokers.view().now > until) {
            continue;
        }
        if (auto topics = co_await read_busy_topics(*agent, brokers.limit)) {
            busy[node] = *std::move(topics);
        }
    }
    co_return busy;
}

boost::asio::awaitable<void> await_new_leaders(BrokerQuestions brokers, Step::Asked leaders,
                                               ElectedPartitions elected) {
    const auto until = SystemClock().steady() + std::chrono::seconds{5};
    const auto has_time = [until] { return SystemClock().steady() < until; };
    const auto is_pending = [&](const kafka::ListedOffset& one) {
        return awaits_leader(one) && elected.contains({one.topic, one.partition});
    };
    const kafka::CallLimit limit{.time = brokers.limit};
    for (const auto& [broker, topics] : leaders) {
        auto* const agent = serving_agent(brokers, broker);
        if (elected.empty() || agent == nullptr || !has_time()) {
            continue;
        }
        BrokerChannel channel(*agent);
        kafka::Exchange exchange(channel, "ballast-coordinator");
        const auto request = kafka::encode_list_offsets(topics, kafka::kLatestOffset);
        for (const auto reached = co_await exchange.negotiate(limit); reached && has_time();) {
            const auto offsets = co_await exchange.ask(kafka::ApiKey::list_offsets, request,
                                                       kafka::decode_list_offsets, limit);
            if (!offsets || std::ranges::none_of(*offsets, is_pending)) {
                break;
            }
            co_await async_pause(std::chrono::milliseconds{20});
        }
    }
}

boost::asio::awaitable<std::vector<Blocker>> read_replica_failures(BrokerQuestions brokers,
                                                                   Step::Asked copying,
                                                                   std::chrono::seconds since) {
    const std::string pattern = kFetcherEntries;
    std::vector<Blocker> failures;
    for (const auto& [broker, topics] : copying) {
        auto* const agent = serving_agent(brokers, broker);
        if (agent == nullptr) {
            continue;
        }
        const auto entries = co_await read_logged_errors(*agent, pattern, since, brokers.limit);
        if (auto failure = find_replica_failure(broker, entries.value_or(""), topics)) {
            failures.push_back(*std::move(failure));
        }
    }
    co_return failures;
}

}  // namespace ballast::coordinator
