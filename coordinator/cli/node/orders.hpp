// Gives an order to nodes and waits until they are where it wants them.
#pragma once

#include <chrono>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "common/agent_api/agent.hpp"
#include "common/base/clock.hpp"
#include "common/cluster/node_identity.hpp"
#include "coordinator/cli/node/order_verdict.hpp"
#include "coordinator/cli/node/stop_judge.hpp"
#include "coordinator/cli/output/terminal.hpp"

namespace ballast::cli {

struct OrderRequest {
    agent_api::Verb verb = agent_api::Verb::stop;
    std::string reason;
    std::optional<std::chrono::seconds> force_after;
    bool wait = true;
    std::chrono::milliseconds timeout{0};  // for all the nodes together; of an upgrade, for each
    bool force = false;                    // A stop or restart is not checked.
    coordinator::StopPolicy policy = {};
    bool waits_for_turn = false;  // It waits until the stop is safe, instead of being refused.
    // These two describe the new agent of an upgrade. The path is one on the nodes' hosts.
    std::string binary = {};
    std::string sha256 = {};
};

// What it needs; all outlive it. One thread.
struct OrderPorts {
    const agent_api::Agents& agents;
    const Clock& clock;
    Terminal& terminal;
    // Waits; true when the user broke it off.
    std::function<bool(std::chrono::milliseconds)> pause;
    StopJudge judge_stop = {};
};

// All nodes at once, but a restart or an upgrade goes one by one and ends at the first failure. A
// line for each node on standard output, what went wrong on standard error. The exit code: that of
// the first node, in their order, that is not where it should be.
int give_orders(const OrderPorts& ports, const OrderRequest& request,
                const std::vector<NodeIdentity>& nodes);

// Restarts those of the nodes that are not healthy, and returns the exit code. The healthy ones
// stay in `nodes`, including any that recover meanwhile.
int restart_sick_nodes(const OrderPorts& ports, const OrderRequest& request,
                       std::vector<NodeIdentity>& nodes);

}  // namespace ballast::cli
