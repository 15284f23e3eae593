// `node replace --lost-host` gives a pod new volumes after its Kubernetes node is gone for good. It
// runs kubectl on the user's machine, because the coordinator may not delete volume claims.
#pragma once

#include <chrono>
#include <functional>
#include <string>
#include <vector>

#include "coordinator/cli/client/pod_command.hpp"

namespace ballast::cli {

struct LostHost {
    std::string node;
    std::string host;
    bool accepts_loss = false;
    bool yes = false;
    bool dry_run = false;
    std::chrono::milliseconds timeout{0};
};
LostHost read_lost_host(const Reader& read);

// Runs a whole kubectl command line.
using Kubectl = std::function<Result<PodAnswer>(std::vector<std::string>)>;

// Returns the exit code, or an error that has not been reported yet.
Result<int> replace_on_lost_host(const Context& context, const LostHost& lost,
                                 const Kubectl& kubectl, Terminal& terminal);

// The part that runs in the coordinator's pod. It refuses while the agent responds, and if the
// other nodes are not known to have everything that was on the lost volumes.
Result<void> check_lost_host(const LostHost& lost, const ClusterChoice& choice, Terminal& terminal);

// Prints the way out if the coordinator's only pod is on a Kubernetes node that has failed.
void explain_lost_coordinator(const Context& context, const Kubectl& kubectl, Terminal& terminal);

}  // namespace ballast::cli
