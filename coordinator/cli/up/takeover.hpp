// The step of `up` that gives JVMs without a ballast-init a new one: lost_jvms.hpp on this machine.
#pragma once

#include <functional>

#include "common/base/clock.hpp"
#include "coordinator/cli/output/terminal.hpp"
#include "coordinator/cli/up/cluster_start.hpp"
#include "coordinator/cli/up/readiness_wait.hpp"
#include "coordinator/guard/effect.hpp"

namespace ballast::cli {

struct TakeoverInput {
    ClusterStart& start;
    Processes& processes;
    const Clock& clock;
    Terminal& terminal;
    const guard::Consent& consent;
    std::function<bool()> broken_off;
    // Until these nodes are ready, as `up` waits for the others.
    std::function<WaitResult(std::vector<WaitedNode>)> wait;
};

// After the coordinator was started and the other nodes are ready. Says which JVMs run on, why, and
// what to do. The command's exit code; blocks.
int take_over_lost_nodes(const TakeoverInput& input);

}  // namespace ballast::cli
