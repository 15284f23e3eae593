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

namespace ballast::cli {

// `--throttle`, which `rebalance` and `scale` share.
OptionSpec throttle_option();

// The warnings of a plan, one on each line.
std::string warning_lines(const Json::Value& plan);

// A JSON array, also if it is empty.
// "auto", or bytes a second of "50MB/s". Errors: invalid.
Result<Json::Value> parse_throttle(const std::string& text);

// The plan by the members of RebalanceOptions in the API. Errors: as ask_coordinator().
Result<Json::Value> ask_for_plan(const Json::Value& request, const ClusterChoice& choice);
// That, printed, or an operation; the exit code.
int plan_rebalance(const Json::Value& request, bool is_dry_run, OutputFormat output,
                   const ClusterChoice& choice, Terminal& terminal);
// `throttle` is as people write it.
int begin_rebalance(Json::Value request, const Waiting& waiting, const ClusterChoice& choice,
                    Terminal& terminal);
// `scale` and `rebalance` have the members of their last operation at the top of their result.
void flatten_operation_result(Terminal& terminal);

}  // namespace ballast::cli
