// Turns of a migration: restarts as in a roll, behind the gate of each phase. On the way back the
// controllers end together, and hand over to ZooKeeper. Pure.
#pragma once

#include <optional>

#include "coordinator/operations/quorum/quorum_state.hpp"
#include "coordinator/operations/restarts/restart_parts.hpp"
#include "coordinator/operations/step.hpp"

namespace ballast::coordinator {

std::optional<Batch> next_in_migration(Operation& operation, QuorumState& quorum,
                                       const RestartParts& parts, const Situation& now, Step& step);
bool follow_migration(Operation& operation, QuorumState& quorum, const RestartParts& parts,
                      const Situation& now, Step& step);

}  // namespace ballast::coordinator
