// The nodes of a cluster on several hosts.
#pragma once

#include <memory>

#include "coordinator/platform/node_platform.hpp"
#include "coordinator/state/cluster_folder.hpp"
#include "coordinator/state/cluster_site.hpp"

namespace ballast::coordinator {

std::unique_ptr<NodePlatform> make_host_nodes(ClusterFolder folder);

}  // namespace ballast::coordinator
