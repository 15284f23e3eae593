// What follows from nodes that run another configuration than the cluster's. Pure.
#pragma once

#include <vector>

#include "coordinator/model/cluster_view.hpp"
#include "coordinator/plan/changes/document_change.hpp"
#include "coordinator/plan/finding.hpp"
#include "coordinator/plan/placement/partition_move.hpp"

namespace ballast::coordinator {

inline constexpr const char* kNodeConfigDiffers = "NODE_CONFIG_DIFFERS";
inline constexpr const char* kNodeConfigUnknown = "NODE_CONFIG_UNKNOWN";

// The entries of `view.strays` whose node is heard and runs that revision, or fails to start with
// it.
std::vector<StrayNode> running_strays(const ClusterView& view);

// The canary's replicas do not count.
bool holds_replicas(const ClusterView& view, const NodeView& node);

// The brokers that run another configuration and have no replicas, as after a scale-out onto old
// volumes. It is empty if anything else differs, too: then a person decides.
std::vector<std::string> returned_brokers(const ClusterView& view);

// There are none while an operation is active.
std::vector<Finding> stray_findings(const ClusterView& view);

// Adds the differences between these nodes and `wanted`, and the nodes, which must restart.
void add_strays(DocumentChange& change, const document::Document& wanted, const ClusterView& view);

// One blocker for each of these brokers that would get a new replica.
std::vector<Blocker> check_stray_targets(const ClusterView& view,
                                         const std::vector<PartitionMove>& moves);

}  // namespace ballast::coordinator
