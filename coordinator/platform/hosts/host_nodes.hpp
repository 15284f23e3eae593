// The nodes of a cluster on several hosts.
#pragma once

#include <memory>

#include "coordinator/platform/node_platform.hpp"
#include "coordinator/state/cluster_folder.hpp"

namespace ballast::coordinator {

// True if `ballast node install` made this directory, and false if `ballast up` did.
bool is_host_installation(const ClusterFolder& folder);

std::unique_ptr<NodePlatform> make_host_nodes(ClusterFolder folder);

}  // namespace ballast::coordinator
