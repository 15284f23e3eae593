// Kafka finalizes an upgrade whether or not its nodes are alive and caught up. Pure.
#pragma once

#include <string>

#include "common/base/result.hpp"
#include "coordinator/model/cluster_view.hpp"

namespace ballast::coordinator {

// Returns the minor version that all nodes of an attached cluster run, if they serve and are in
// sync. Errors: refused, with the code NOT_SAFE or NOT_KNOWN.
Result<std::string> version_to_finalize(const ClusterView& view);

}  // namespace ballast::coordinator
