// Stops nodes the clean way: through their agents, else by a TERM to their ballast-init. Nothing is
// ever killed. A node stops after those that need it: brokers first, then brokers that are also
// controllers, then dedicated controllers, then ZooKeeper.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <functional>
#include <string>
#include <vector>

#include "common/agent_api/agent.hpp"
#include "common/base/clock.hpp"
#include "common/cluster/node_identity.hpp"
#include "coordinator/cli/output/terminal.hpp"
#include "coordinator/platform/local/processes.hpp"
#include "coordinator/state/cluster_folder.hpp"

namespace ballast::cli {

struct StopTarget {
    NodeIdentity identity;
    NodeFolder folder;
};

// What the stop needs; all outlive it. Called on the executor of the coroutine that awaits.
struct StopInput {
    const agent_api::Agents& agents;
    Processes& processes;
    const Clock& clock;
    Terminal& terminal;
    std::string reason;  // for the agents' logs: by whom and why
    SteadyTime deadline;
    // A broker in its start-up is left alone until then: a TERM there costs a recovery.
    SteadyTime patience;
    std::function<bool()> hurry;  // true ends that patience
    std::function<bool()> leave;  // true ends the wait; the stops that were asked for go on
    // How long the last combined nodes may take without a quorum before it is restored for them.
    std::chrono::milliseconds quorum_patience = std::chrono::seconds(10);
};

struct StopFailure {
    std::string node;
    ErrorKind kind = ErrorKind::timed_out;  // refused, timed_out, io
    std::string message;
};

struct StopResult {
    std::vector<std::string> stopped;
    std::vector<StopFailure> failures;
    bool broken_off = false;
};

// Ends when every target's ballast-init is gone, at the deadline or when broken off. If a node
// stays, those that it needs are not asked.
boost::asio::awaitable<StopResult> stop_nodes(StopInput input, std::vector<StopTarget> targets);

}  // namespace ballast::cli
