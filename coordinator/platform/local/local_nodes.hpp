// The nodes of a cluster that `ballast up` created on this host.
#pragma once

#include <memory>

#include "coordinator/platform/node_platform.hpp"
#include "coordinator/state/cluster_folder.hpp"

namespace ballast::coordinator {

std::unique_ptr<NodePlatform> make_local_nodes(ClusterFolder folder);

}  // namespace ballast::coordinator
