// Plans how the canary's replicas leave removed brokers. The agents can give a drained broker new
// replicas until it stops. Deleting the topic is no remedy, because with ZooKeeper a deletion waits
// for every replica's broker.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "common/kafka/alter_partition_reassignments.hpp"
#include "coordinator/model/cluster_view.hpp"

namespace ballast::coordinator {

struct CanaryRepair {
    std::vector<kafka::AlterPartitionReassignments::Partition> moves;
    std::vector<std::int32_t> leaderless;  // They need an unclean election after the move.
    std::optional<std::size_t> min_isr;    // It is set if the remaining replicas need a lower one.
};

// There are no moves if nothing is to be done, or if the view does not prove a removal. Pure.
CanaryRepair plan_canary_repair(const ClusterView& view);

}  // namespace ballast::coordinator
