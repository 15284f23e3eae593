// One step of an operation that has stages. Pure: the desired and the observed state go in, and the
// changed operation and at most one action come out.
#pragma once

#include <optional>
#include <vector>

#include "coordinator/reconcile/stage.hpp"

namespace ballast::coordinator {

// The stages that lead to the goal. They depend on nothing else.
std::vector<Stage> stages_of(OperationKind kind, const Goal& goal);
Staged plan_stages(OperationKind kind, Goal goal);

// The action may only run once the journal has the operation as this call leaves it.
std::optional<Action> reconcile(Operation& operation, StageMemory& memory, const Observed& seen);

// The caller adds the report's notes to the operation's history.
void note_outcome(StageMemory& memory, const Action& action, Result<ActionReport> report,
                  SteadyTime now);

// Takes the place of reconcile() while the platform's state cannot be read. No stage can run then,
// but a cancel still ends, and the operation halts at its progress deadline.
void note_unobservable(Operation& operation, StageMemory& memory, const Error& error,
                       const OperationBook& book, SteadyTime now, WallTime wall);

}  // namespace ballast::coordinator
