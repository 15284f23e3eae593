// Whether a cluster's ZooKeeper ensemble has been born: an ensemble is born once, and what another
// birth would begin anew is the cluster's metadata.
#pragma once

#include <vector>

#include "common/base/result.hpp"
#include "common/cluster/node_identity.hpp"
#include "coordinator/state/cluster_folder.hpp"

namespace ballast {

// Since a node has served, by its agent's word in node.json, or a ZooKeeper server has written a
// transaction; also where that cannot be seen. Before that there is nothing to lose, and the next
// `up` finishes the birth.
bool is_birth_over(const ClusterFolder& folder, const std::vector<NodeIdentity>& nodes);

// Stores that the node must not bootstrap again. Its agent may be writing the same file. Errors:
// io.
Result<void> end_birth_of(const ClusterFolder& folder, NodeIdentity node);

}  // namespace ballast
