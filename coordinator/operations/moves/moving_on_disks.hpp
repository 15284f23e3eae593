// The turns of an operation that moves replicas between the directories of their brokers.
// Level-triggered: where a replica is, its broker tells. Pure.
#pragma once

#include "coordinator/operations/moves/move_state.hpp"
#include "coordinator/operations/step.hpp"

namespace ballast::coordinator {

bool follow_moves_on_disks(Operation& operation, MoveState& moving, SteadyTime last_progress,
                           const Situation& now, Step& step);

}  // namespace ballast::coordinator
