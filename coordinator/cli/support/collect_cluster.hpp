// Collects the support bundle of a whole cluster.
#pragma once

#include <json/value.h>

#include <functional>
#include <string>
#include <vector>

#include "coordinator/cli/support/collect.hpp"
#include "coordinator/state/cluster_folder.hpp"

namespace ballast::cli {

// Sends a GET request for this path to the coordinator.
using AskCoordinator = std::function<Result<Json::Value>(const std::string& path)>;

// Adds the directory "coordinator" and one directory for each node. Returns the names of those that
// were unreachable; their local files are still added. Stops early if the user interrupts it.
std::vector<std::string> collect_cluster_support(const ClusterFolder& folder,
                                                 const AskCoordinator& ask,
                                                 const std::vector<SupportSources>& nodes,
                                                 Bundle& bundle);

// The secrets of all nodes, the inter-broker password and the coordinator's tokens. Any node's log
// can contain the secret of another node, so one mask gets them all.
std::vector<std::string> read_cluster_secrets(const ClusterFolder& folder,
                                              const std::vector<NodeIdentity>& nodes);

}  // namespace ballast::cli
