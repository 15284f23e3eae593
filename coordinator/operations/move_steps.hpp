// What the turns of replicas that move have in common, between brokers and between directories.
// Pure.
#pragma once

#include "coordinator/operations/advance.hpp"

namespace ballast::coordinator {

constexpr std::size_t kTakenAtOnce = 20;  // partitions by a broker

// False where no broker is in hand. Of an operation that is cancelled all go back from now on.
bool begin_move_step(Operation& operation, Attention& attention, const Situation& now, Step& step);

// Completes `step.moved`, which has the bytes of each broker.
void sum_up_moves(const Moves& moves, MoveAttention& moving, SteadyTime now, Step& step);

// Says how far they are, and keeps the limits. True where more of them may begin.
bool go_on_moving(Operation& operation, Attention& attention, const Situation& now, Step& step);

// Nothing is under way any more: true once the limits are gone, and no broker is in hand.
bool end_moves(Operation& operation, Attention& attention, const Situation& now, Step& step,
               std::size_t waiting, std::size_t left_to_others);

Blocker broker_away(std::int32_t id);

}  // namespace ballast::coordinator
