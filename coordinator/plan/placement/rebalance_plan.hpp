// What `ballast rebalance` would do: which replicas move where, what that costs, and why it may not
// begin. Pure.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "coordinator/model/cluster_view.hpp"
#include "coordinator/model/disk_use.hpp"
#include "coordinator/plan/finding.hpp"
#include "coordinator/plan/placement/partition_move.hpp"
#include "coordinator/plan/placement/reassignment.hpp"

namespace ballast::coordinator {

struct RebalanceOptions {
    std::vector<std::string> leave;    // brokers that shall have no replica any more
    std::vector<std::string> exclude;  // topics that stay as they are
    std::string topic;                 // that shall have so many replicas
    int replicas = 0;
    bool leaders = false;  // alone: no replica moves
    // Somebody else's plan: replicas by partition. Empty: Ballast makes one.
    std::vector<PartitionMove> given = {};
    bool disks = false;      // between the directories of each broker, not between brokers
    std::string empty = {};  // one of these, that gives all it has to the others
    bool accepts_fewer_replicas = false;
    bool only_required = false;  // Nothing moves for the sake of balance.

    bool operator==(const RebalanceOptions&) const = default;
};

struct RebalancePlan {
    std::vector<PartitionMove> moves;
    std::vector<DiskMove> disk_moves;
    std::size_t later = 0;  // partitions beyond what one operation moves
    std::int64_t bytes = 0;
    std::int64_t bound = 0;  // as in Reassignment
    Spread before;
    Spread after;
    std::vector<std::string> nodes;  // of which replicas come or go
    // What brokers that shall leave still have, by metadata and on their disks; or a directory.
    NamedPartitions held;
    std::vector<std::string>
        cordoned;  // These brokers get no replica, and keep what need not move.
    std::vector<Blocker> refused;
    std::vector<Blocker> warnings;  // FEWER_REPLICAS: it begins only if that is accepted
    struct Broker {
        std::int32_t id = 0;
        BrokerLoad before;
        BrokerLoad after;
    };
    std::vector<Broker> brokers;
    bool knows_traffic = false;
};

// `disks` by the brokers' ids; those that did not tell are missing.
RebalancePlan plan_rebalance(const ClusterView& view, const std::map<std::int32_t, DiskUse>& disks,
                             const RebalanceOptions& options);

// Tells the user about the moves that did not fit into a plan, which its member `later` counts.
std::string describe_later_moves(std::size_t count);

}  // namespace ballast::coordinator
