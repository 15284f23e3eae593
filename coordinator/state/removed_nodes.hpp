// The directories of nodes that have left the cluster.
#pragma once

#include <string>

#include "common/base/result.hpp"
#include "coordinator/state/cluster_folder.hpp"

namespace ballast {

// The folder of a node that has ended goes to removed/, or with `purge` for good. Errors: io.
Result<void> put_aside(const ClusterFolder& folder, const std::string& name, bool purge);

}  // namespace ballast
