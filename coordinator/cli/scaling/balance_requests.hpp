// What `rebalance` and `scale` ask of the coordinator.
#pragma once

#include <json/value.h>

#include <string>
#include <vector>

#include "common/base/result.hpp"
#include "common/cluster/node_identity.hpp"
#include "coordinator/cli/client/cluster_choice.hpp"
#include "coordinator/cli/frame/command_table.hpp"
#include "coordinator/cli/frame/deadline.hpp"
#include "coordinator/cli/output/output_format.hpp"
#include "coordinator/cli/output/terminal.hpp"
#include "coordinator/contract/messages.hpp"

namespace ballast::cli {

// `--throttle`, which `rebalance` and `scale` share.
OptionSpec throttle_option();

// "auto", or bytes a second of "50MB/s". Errors: invalid.
Result<Json::Value> parse_throttle(const std::string& text);

// Errors: as ask_coordinator().
Result<api::RebalancePlan> ask_for_plan(const api::RebalanceRequest& request,
                                        const ClusterChoice& choice);

}  // namespace ballast::cli
