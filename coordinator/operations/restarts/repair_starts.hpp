// Starts the nodes that are down with an operation's change. That stops nothing, so it needs no
// safety check, and they start together because they may need each other for a quorum. Pure.
#pragma once

#include <string>

#include "coordinator/operations/restarts/restart_state.hpp"
#include "coordinator/operations/step.hpp"

namespace ballast::coordinator {

// The waiting nodes that have no JVM now. One that is still starting is left alone until it exits.
Batch nodes_to_start(const Operation& operation, const ClusterView& view);

// The operation's restart of that node, with its configuration and the settings of a repair.
RestartOrder restart_order(const Operation& operation, const OperationNode& node);
agent_api::DynamicSettings cluster_wide(const BrokerSettings& settings);

// Sends the order until the agent has it. Returns why the node stays down, or an empty text.
std::string start_failing_node(RestartOrder order, const NodeView& seen, NodeInHand& watch,
                               const Situation& now, Step& step);

// Whether a node has failed since the operation restarted it. If its start is blocked, waiting does
// not help, so an apply gives up.
bool waits_for_restarted_node(Operation& operation, const Situation& now, Step& step);

}  // namespace ballast::coordinator
