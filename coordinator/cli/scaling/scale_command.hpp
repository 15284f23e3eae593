// What `apply` shares with `scale`, for a file that changes the number of nodes.
#pragma once

#include "coordinator/cli/operations/run_operation.hpp"
#include "coordinator/cli/scaling/host_bundles.hpp"

namespace ballast::cli {

// Adds the nodes that join or leave to the command's result.
void describe_scale(const api::StagedPlan& plan, Role role, std::int64_t count, Terminal& terminal);

// Starts the operation of that plan and follows it, with the host bundles that it needs.
Result<int> carry_out_scale(const api::StagedPlan& plan, const Placement& placement,
                            OperationRun run, const ClusterChoice& choice, Terminal& terminal);

}  // namespace ballast::cli
