// The turns of an operation that moves replicas: all brokers that are concerned are in hand at
// once, and Kafka is given a few partitions at a time. Level-triggered: how far a partition is,
// Kafka's own metadata tell. Pure.
#pragma once

#include <chrono>

#include "coordinator/operations/leaders/leader_state.hpp"
#include "coordinator/operations/moves/move_state.hpp"
#include "coordinator/operations/step.hpp"

namespace ballast::coordinator {

// Its nodes are those of which replicas come or go. Refused where one that takes some does not
// serve.
RollPlan plan_moves(const ClusterView& view, const RollOptions& options);

// The parts of the runtime state that moves between brokers use.
struct MoveParts {
    MoveState& moving;
    LeaderState& leaders;  // The new preferred leaders are elected at the end.
    std::chrono::milliseconds clients_may_wait;
    SteadyTime last_progress;
};

Batch next_moves(const Operation& operation, MoveState& moving);
bool follow_moves(Operation& operation, const MoveParts& parts, const Situation& now, Step& step);

}  // namespace ballast::coordinator
