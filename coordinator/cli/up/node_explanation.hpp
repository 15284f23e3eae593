// Says why a node is not ready, with the last warning of its log.
#pragma once

#include "coordinator/cli/up/cluster_start.hpp"

namespace ballast::cli {

void explain_node(const NodeWatch& node, const ClusterStart& start, Processes& processes,
                  Terminal& terminal);

}  // namespace ballast::cli
