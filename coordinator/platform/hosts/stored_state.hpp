// The desired state in a cluster directory, on one host or on the coordinator's host.
#pragma once

#include "common/cluster/cluster_nodes.hpp"
#include "coordinator/plan/changes/generations.hpp"
#include "coordinator/state/cluster_folder.hpp"

namespace ballast::coordinator {

// Reads what the nodes in this directory have stored on their volumes.
NodeStates read_node_states(const ClusterFolder& folder);

// Returns the first of these nodes.json texts that lists exactly the configuration's nodes. Errors:
// refused.
Result<ClusterNodes> matching_members(const document::Document& document,
                                      const std::vector<std::string>& candidates);

RevisionNote adoption_note(WallTime now);
// Makes a node's state the coordinator's. It can be repeated after a crash. Errors: refused, io.
Result<void> adopt_state(const ClusterFolder& folder, const NodeState& newer, WallTime now);

}  // namespace ballast::coordinator
