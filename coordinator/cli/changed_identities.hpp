// Nodes that are told anew who is who.
#pragma once

#include <functional>
#include <vector>

#include "common/node_identity.hpp"
#include "coordinator/cli/cluster/cluster_folder.hpp"
#include "coordinator/cli/commands.hpp"

namespace ballast::cli {

// The ZooKeeper servers among them.
std::vector<ZooKeeperPeer> zookeeper_peers(const std::vector<NodeIdentity>& nodes);

// Agents read that when they begin, so those whose node differs begin anew; JVMs go on meanwhile,
// and take it up at their next start. Gives the exit code.
int change_identities(const ClusterFolder& folder, const std::vector<NodeIdentity>& nodes,
                      const std::function<void(NodeIdentity&)>& change, const ClusterChoice& choice,
                      Terminal& terminal);

}  // namespace ballast::cli
