// New agents under running JVMs, one node after the other. Pure.
#pragma once

#include <optional>

#include "coordinator/operations/advance.hpp"

namespace ballast::coordinator {

// Whoever waits: no JVM is touched, so the cluster need not spare anybody.
std::optional<Batch> next_agent(Operation& operation, Attention& attention, const Situation& now,
                                Step& step);

// Tells the agent of the node in hand what to become, until the new one says that it is that and
// reports the same JVM. What fails ends the operation.
bool follow_new_agent(Operation& operation, Attention& attention, const Situation& now, Step& step);

// Why a new agent has not kept the JVM, given its incarnations. It is empty if it has, or if
// somebody has stopped the node meanwhile.
std::string why_jvm_was_lost(const std::string& before, const std::string& now,
                             std::string_view intent);

}  // namespace ballast::coordinator
