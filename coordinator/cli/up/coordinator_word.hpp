// What `up` waits for after the nodes are ready: the declarations, and the first verdict.
#pragma once

#include <functional>

#include "common/base/clock.hpp"
#include "common/base/result.hpp"
#include "coordinator/cli/output/terminal.hpp"
#include "coordinator/cli/up/cluster_start.hpp"
#include "coordinator/cli/up/options.hpp"

namespace ballast::cli {

// Prints the verdict. Errors: unreachable if the coordinator does not respond; as
// await_declarations() if the command was given a file.
Result<void> hear_coordinator(ClusterStart& start, const UpOptions& options, SteadyTime deadline,
                              Terminal& terminal, const std::function<bool()>& broken_off);

}  // namespace ballast::cli
