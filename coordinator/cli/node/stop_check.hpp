// The check before `node stop` and `node restart`, unless --force is given.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "common/agent_api/node_report.hpp"
#include "coordinator/cli/node/orders.hpp"

namespace ballast::cli {

struct StopRefusal {
    Error error;
    std::string next;
};

// Returns nothing once the nodes of these reports may stop together. It waits a few seconds for a
// cluster that is settling, and until `deadline` if the request waits for its turn.
std::optional<StopRefusal> check_stop(const OrderPorts& ports, const OrderRequest& request,
                                      const std::vector<agent_api::NodeReport>& reports,
                                      SteadyTime deadline);

}  // namespace ballast::cli
