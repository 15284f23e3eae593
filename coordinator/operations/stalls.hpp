// Whether an operation of any kind makes progress. One that does not is reported, and a cancel that
// does not is ended. Pure.
#pragma once

#include <chrono>
#include <cstdint>
#include <set>
#include <string>

#include "coordinator/operations/restarts/restart_state.hpp"
#include "coordinator/operations/step.hpp"
#include "coordinator/plan/health/planned_restarts.hpp"

namespace ballast::coordinator {

// After this long without progress, the logs of brokers that copy replicas are searched for errors.
constexpr std::chrono::seconds kLookForFailures{15};
// After this long without progress, a cancel stops moving replicas back and cleans up.
constexpr std::chrono::seconds kCancelAbandons{45};
// After this long without progress, a cancel ends whatever is left.
constexpr std::chrono::seconds kCancelEnds{90};

// The code of a cancelled operation whose message names what it left undone.
inline constexpr const char* kCancelIncomplete = "CANCEL_INCOMPLETE";

struct MoveState;

struct ProgressState {
    std::string operation;
    std::string stage;
    std::set<std::string> milestones;  // reached in this stage
    std::uint64_t gains = 0;
    SteadyTime last{};
};

// Called before a step. Another state, document or finished node counts as progress.
void note_stage(const Operation& operation, ProgressState& progress, SteadyTime now);

// Called after a step. Adds NO_PROGRESS to its waits, or ends a cancel.
void watch_progress(Operation& operation, ProgressState& progress, const NodesInHand& nodes,
                    MoveState& moving, const Situation& now, Step& step);

// Ends a cancel with a message that says what remains and why.
void end_incomplete_cancel(Operation& operation, WallTime at, const Step& step);

// What `health` needs to know of the operation that is not over; null: there is none.
PlannedRestarts operation_health(const Operation* operation, const Step& last_step);

}  // namespace ballast::coordinator
