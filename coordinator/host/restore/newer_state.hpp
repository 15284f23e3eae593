// A restore never takes the configuration or the members back behind the nodes. Pure.
#pragma once

#include "coordinator/host/restore/restore_plan.hpp"

namespace ballast {

// Replaces the backup's configuration and members by those of the nodes, if these are newer. Adds a
// note to the plan, or a conflict if it is not clear which are newer.
void keep_newer_state(Backup& backup, const PresentState& present, RestorePlan& plan);

}  // namespace ballast
