// The stages of each kind of operation. Each kind is defined in its own file.
//
// A `cancel_` function runs in place of the current stage once the operation is being cancelled. It
// leaves no node down, and is `done` with a message that says what remains changed.
#pragma once

#include <vector>

#include "coordinator/reconcile/stage.hpp"

namespace ballast::coordinator {

#define BALLAST_KIND(...)
#define BALLAST_STAGED_KIND(kind, stages, cancel, ...) \
    std::vector<Stage> stages(const Goal& goal);       \
    Decision cancel(const StageInput& input);
#include "coordinator/operations/kinds.def"

}  // namespace ballast::coordinator
