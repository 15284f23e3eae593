// The agents of a cluster's brokers, by whom Kafka is asked.
#pragma once

#include <vector>

#include "common/base/result.hpp"
#include "coordinator/admin/asked_brokers.hpp"
#include "coordinator/cli/client/cluster_choice.hpp"
#include "coordinator/cli/output/terminal.hpp"

namespace ballast::cli {

// Errors: as find_nodes() and operator_context().
Result<std::vector<BrokerAgent>> broker_agents(const ClusterChoice& choice);

}  // namespace ballast::cli
