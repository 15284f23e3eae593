// A rebalance that is too large for one journal entry runs in rounds. Each is planned from the
// state that the one before has left. Pure.
#pragma once

#include "coordinator/operations/operation.hpp"
#include "coordinator/plan/placement/rebalance_plan.hpp"

namespace ballast::coordinator {

inline constexpr const char* kMovesRemain = "MOVES_REMAIN";

// Makes the plan's moves the current ones.
void take_moves(RebalancePlan& plan, bool on_disks, Moves& moves);

// Its round is finished, and partitions are left.
bool awaits_next_round(const Operation& operation);

// Continues with the plan, which was made from Moves::request. The operation halts if the plan is
// refused, or would need a consent that was not given, or leaves no less to do than the last one.
void begin_next_round(Operation& operation, RebalancePlan plan, WallTime at);

// It can be resumed, which plans the round again.
void halt_before_round(Operation& operation, const std::string& why, WallTime at);

}  // namespace ballast::coordinator
