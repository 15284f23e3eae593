// What every plan of a rebalance is checked for, whoever made it. Pure.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "coordinator/model/cluster_view.hpp"
#include "coordinator/plan/finding.hpp"
#include "coordinator/plan/placement/partition_move.hpp"

namespace ballast::coordinator {

// In Kubernetes the journal is a ConfigMap of 1 MiB, and an operation's history needs room, too.
constexpr std::size_t kMostJournalBytes = std::size_t{600} << 10U;

// Keeps the largest moves, as many as one operation and its journal entry take. Returns the number
// of those that are left for the next operation. Reassignments are sorted by topic and partition.
std::size_t keep_what_fits(std::vector<PartitionMove>& moves);
std::size_t keep_what_fits(std::vector<DiskMove>& moves);

// Removes the moves of partitions without a live leader, which Kafka would never finish. Returns
// NO_LEADER unless all of their topics are in `exclude`.
std::vector<Blocker> check_leaders(const KafkaView& kafka, std::vector<PartitionMove>& moves,
                                   const std::vector<std::string>& exclude);

// FEWER_REPLICAS for each topic whose replication factor falls, with what min.insync.replicas then
// means for it.
std::vector<Blocker> warn_of_fewer_replicas(const KafkaView& kafka,
                                            const std::vector<PartitionMove>& moves);

}  // namespace ballast::coordinator
