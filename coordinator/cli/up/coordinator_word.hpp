// What `up` waits for after the nodes are ready: the declarations, and the first verdict.
#pragma once

#include <functional>

#include "common/base/clock.hpp"
#include "common/base/result.hpp"
#include "coordinator/cli/output/terminal.hpp"
#include "coordinator/cli/up/cluster_start.hpp"
#include "coordinator/cli/up/options.hpp"

namespace ballast::cli {

// Prints the verdict. Brokers serve without the coordinator, so this fails only if the command was
// given a file whose declarations are not all applied. Errors: as await_declarations().
Result<void> hear_coordinator(ClusterStart& start, const UpOptions& options, SteadyTime deadline,
                              Terminal& terminal, const std::function<bool()>& broken_off);

}  // namespace ballast::cli
