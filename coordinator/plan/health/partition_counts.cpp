#include "coordinator/plan/health/partition_counts.hpp"

#include <algorithm>
#include <bit>

#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/health/trouble.hpp"

namespace ballast::coordinator {
namespace {

void count(const Troubles& troubles, PartitionCounts& counts) {
    ++counts.total;
    counts.offline += has(troubles, Trouble::offline) ? 1 : 0;
    counts.under_min_isr += has(troubles, Trouble::under_min_isr) ? 1 : 0;
    counts.at_min_isr += has(troubles, Trouble::at_min_isr) ? 1 : 0;
    counts.under_replicated += has(troubles, Trouble::under_replicated) ? 1 : 0;
    counts.reassigning += has(troubles, Trouble::reassigning) ? 1 : 0;
}

}  // namespace

PartitionCounts count_partitions(const ClusterView& view) {
    const auto registered = registered_brokers(view.kafka);
    const auto& table = view.kafka.partitions;
    const MinIsr min_isr(view.kafka);
    PartitionCounts counts;
    for (std::size_t place = 0; place < table.partitions(); ++place) {
        if (const auto partition = table.at(place); !partition.is_canary) {
            count(troubles_of(partition, min_isr, registered), counts);
        }
    }
    return counts;
}

std::vector<BrokerCounts> count_by_broker(const ClusterView& view) {
    const auto registered = registered_brokers(view.kafka);
    const auto& table = view.kafka.partitions;
    const MinIsr min_isr(view.kafka);
    std::vector<BrokerCounts> counts(table.brokers().size());
    for (std::size_t place = 0; place < table.partitions(); ++place) {
        const auto partition = table.at(place);
        if (partition.is_canary) {
            continue;
        }
        const auto troubles = troubles_of(partition, min_isr, registered);
        for (const auto broker : partition.replicas) {
            count(troubles, counts[broker].replicas);
        }
        if (partition.leader >= 0) {
            ++counts[partition.replicas[static_cast<std::size_t>(partition.leader)]].leaders;
        }
    }
    return counts;
}

TopicCounts count_topic(const PartitionTable& table, const TopicEntry& topic, const MinIsr& min_isr,
                        const BrokerSet& registered) {
    TopicCounts counts{.partitions = {}, .min_isr = 0};
    for (std::size_t place = topic.first; place < std::size_t{topic.first} + topic.count; ++place) {
        const auto partition = table.at(place);
        // A reassignment that only adds replicas may be the first half of a move.
        const auto extra = partition.removing != 0 ? partition.removing : partition.adding;
        counts.replication_factor =
            std::max(counts.replication_factor,
                     partition.replicas.size() - static_cast<std::size_t>(std::popcount(extra)));
        const auto most = min_isr.most(partition);
        counts.min_isr = most && counts.min_isr ? std::max(most, counts.min_isr) : std::nullopt;
        count(troubles_of(partition, min_isr, registered), counts.partitions);
    }
    return counts;
}

}  // namespace ballast::coordinator
