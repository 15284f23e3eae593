// What the turns of replicas that move have in common, between brokers and between directories.
// Pure.
#pragma once

#include <vector>

#include "coordinator/operations/moves/move_state.hpp"
#include "coordinator/operations/moves/move_survey.hpp"
#include "coordinator/operations/step.hpp"

namespace ballast::coordinator {

// False where no broker is in hand. Of an operation that is cancelled all go back from now on.
bool begin_move_step(Operation& operation, MoveState& moving, SteadyTime last_progress,
                     const Situation& now, Step& step);

// Completes `step.moved`, which has the bytes of each broker.
void sum_up_moves(const Moves& moves, MoveState& moving, SteadyTime now, Step& step);

// Adds to the waits what Kafka has refused, and what brokers have logged.
void tell_problems(const MoveState& moving, Step& step);

// True if a cancel that was abandoned has had its time to stop the copies that still run.
bool is_out_of_time(const MoveState& moving, SteadyTime now);

// "orders-1, orders-2 and 30 more".
std::string all_named(const NamedPartitions& partitions);

// Says how far they are, and keeps the limits. True where more of them may begin.
bool go_on_moving(Operation& operation, MoveState& moving, const Situation& now, Step& step);

// Nothing is under way any more: true once the limits are gone, and no broker is in hand. A
// cancel with `step.remains` is ended here. So is an operation that has skipped some of its moves,
// which then keeps only the others. `places` has an entry for each move.
bool end_moves(Operation& operation, MoveState& moving, const Situation& now, Step& step,
               std::size_t waiting, const std::vector<MovePlace>& places);

Blocker broker_away(std::int32_t id);

}  // namespace ballast::coordinator
