// The operation that replaces agents, as `ballast update` and `ballast agent upgrade` request it.
#pragma once

#include <vector>

#include "common/cluster/node_identity.hpp"
#include "coordinator/cli/node/orders.hpp"
#include "coordinator/cli/node/several_nodes.hpp"
#include "coordinator/cli/output/terminal.hpp"
#include "coordinator/state/cluster_folder.hpp"

namespace ballast::cli {

// It asks the agents for their present versions, and so blocks. `terminal` outlives the result.
SeveralNodes agent_upgrade_operation(const ClusterFolder& folder, const OrderRequest& request,
                                     const std::vector<NodeIdentity>& nodes, Terminal& terminal);

}  // namespace ballast::cli
