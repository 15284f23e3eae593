#include "coordinator/operations/move_questions.hpp"

#include <fmt/format.h>

#include <utility>

#include "coordinator/agents/replica_moves.hpp"
#include "coordinator/operations/move_limits.hpp"
#include "coordinator/operations/replica_failures.hpp"

namespace ballast::coordinator {
namespace {

agent_api::Agent* serving_agent(const BrokerQuestions& brokers, std::int32_t broker) {
    return serving_broker(brokers.view(), broker) == nullptr
               ? nullptr
               : brokers.agent(fmt::format("kafka-{}", broker));
}

}  // namespace

boost::asio::awaitable<std::map<std::int32_t, DiskUse>> read_disks(BrokerQuestions brokers,
                                                                   Step::Asked asked) {
    std::map<std::int32_t, DiskUse> told;
    for (const auto& [broker, topics] : asked) {
        auto* const agent = serving_agent(brokers, broker);
        if (agent == nullptr) {
            continue;
        }
        if (auto use = co_await read_disk_use(*agent, topics, brokers.limit)) {
            told[broker] = *std::move(use);
        }
    }
    co_return told;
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
