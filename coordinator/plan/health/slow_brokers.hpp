// Finds the brokers that harm their clients by running on, and says whether one can be stopped.
// Pure.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "coordinator/model/cluster_view.hpp"
#include "coordinator/model/node_symptoms.hpp"
#include "coordinator/plan/finding.hpp"

namespace ballast::coordinator {

inline constexpr const char* kBrokerSlow = "BROKER_SLOW";
inline constexpr const char* kFencedLeader = "FENCED_BROKER_TAKES_WRITES";

// Describes a hung disk that holds up requests, or a disk and requests that are both far slower
// than the other brokers'. It is empty for any other node, also if all brokers are slow together,
// or if replication explains the load.
std::string describe_slowness(const ClusterView& view, const NodeView& node);

// Describes a broker that still acts as a leader although it is fenced. It is empty for any other.
std::string describe_fenced_leader(const ClusterView& view, const NodeView& node);
std::vector<Finding> find_fenced_leader(const ClusterView& view, const NodeView& node);

// Why the cluster cannot do without this broker; it is empty if it can. It judges the other
// replicas and voters as `may_stop` does, but the broker's own state is no obstacle.
std::string obstacle_to_removal(const ClusterView& view, const NodeView& node);

// Names the topics whose replication factor would keep self-healing from stopping a slow broker.
std::optional<Notice> find_obstacles_to_healing(const ClusterView& view);

// DISK_HUNG, BROKER_SLOW or DISK_SLOW, with the way out.
std::vector<Finding> find_slow_disks(const ClusterView& view, const NodeView& node);

}  // namespace ballast::coordinator
