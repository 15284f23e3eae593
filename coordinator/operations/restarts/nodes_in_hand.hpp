// From the order to restart some nodes until they are back where they were: the settle gate. Pure.
#pragma once

#include "coordinator/operations/restarts/restart_parts.hpp"
#include "coordinator/operations/step.hpp"

namespace ballast::coordinator {

// Looks at each node in hand, gives the orders that are due, and says in `step` what it waits for.
// True where none is in hand (any more).
bool follow_nodes_in_hand(Operation& operation, const RestartParts& parts, const Situation& now,
                          Step& step);

}  // namespace ballast::coordinator
