// New agents under running JVMs, one node after the other. Pure.
#pragma once

#include <string>
#include <string_view>

#include "coordinator/operations/restarts/restart_state.hpp"
#include "coordinator/operations/step.hpp"

namespace ballast::coordinator {

// Whoever waits: no JVM is touched, so the cluster need not spare anybody.
Batch next_agent(const Operation& operation);

// Tells the agent of the node in hand what to become, until the new one says that it is that and
// reports the same JVM. What fails ends the operation.
bool follow_new_agent(Operation& operation, NodesInHand& nodes, const Situation& now, Step& step);

// Why a new agent has not kept the JVM, given its incarnations. It is empty if it has, or if
// somebody has stopped the node meanwhile.
std::string why_jvm_was_lost(const std::string& before, const std::string& now,
                             std::string_view intent);

}  // namespace ballast::coordinator
