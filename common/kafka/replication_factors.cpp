#include "common/kafka/replication_factors.hpp"

#include <algorithm>
#include <utility>

#include "common/kafka/broker_questions.hpp"
#include "common/kafka/list_partition_reassignments.hpp"

namespace ballast::kafka {

std::int32_t replica_count(const Topic& topic) {
    const auto first = std::ranges::min_element(topic.partitions, {}, &Partition::index);
    return first == topic.partitions.end() ? 0 : static_cast<std::int32_t>(first->replicas.size());
}

bool may_be_reassigned(const Topic& topic) {
    return std::ranges::any_of(topic.partitions, [](const Partition& partition) {
        return partition.isr.size() < partition.replicas.size();
    });
}

boost::asio::awaitable<Result<ReplicationFactors>> ask_target_factors(Exchange& exchange,
                                                                      std::span<const Topic> topics,
                                                                      CallLimit limit) {
    ReplicationFactors counts;
    for (const auto& topic : topics) {
        if (may_be_reassigned(topic)) {
            counts[topic.name] = replica_count(topic);
        }
    }
    if (counts.empty()) {
        co_return counts;
    }
    CO_TRY(auto ongoing,
           co_await exchange.ask(ApiKey::list_partition_reassignments,
                                 encode_list_partition_reassignments({.timeout = limit.time}),
                                 decode_list_partition_reassignments, limit));
    CO_TRY_VOID(check_error(ongoing.error, ongoing.message));
    std::ranges::sort(ongoing.partitions, {}, &OngoingReassignment::partition);
    ReplicationFactors targets;
    for (const auto& moving : ongoing.partitions) {
        targets.try_emplace(moving.topic,
                            std::ssize(moving.replicas) - std::ssize(moving.removing));
        counts.erase(moving.topic);
    }
    if (counts.empty()) {
        co_return targets;
    }
    // A reassignment may have ended before it was listed, or begun since. Both lengthen one list.
    TopicSelection others;
    for (const auto& [name, count] : counts) {
        others.names.push_back(name);
    }
    CO_TRY(const auto later, co_await ask_metadata(exchange, std::move(others), limit));
    for (const auto& topic : later.topics) {
        if (const auto earlier = counts.find(topic.name);
            earlier != counts.end() && !topic.partitions.empty()) {
            targets[topic.name] = std::min(earlier->second, replica_count(topic));
        }
    }
    co_return targets;
}

std::int32_t replication_factor(const Topic& topic, const ReplicationFactors& targets) {
    const auto target = targets.find(topic.name);
    return target == targets.end() ? replica_count(topic) : target->second;
}

}  // namespace ballast::kafka
