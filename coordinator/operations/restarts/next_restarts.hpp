// Which nodes restart next: as many as the cluster can spare by fresh facts. Pure.
#pragma once

#include <optional>

#include "coordinator/operations/restarts/restart_parts.hpp"
#include "coordinator/operations/step.hpp"
#include "coordinator/plan/stops/may_stop.hpp"

namespace ballast::coordinator {

// Empty: `step` says what stands in the way.
std::optional<Batch> next_restarts(Operation& operation, const RestartParts& parts,
                                   const Situation& now, Step& step);

StopPolicy stop_policy(const Operation& operation);
// Whether nodes are waiting, and each of them could be stopped as things are.
bool can_restart_the_rest(const Operation& operation, const ClusterView& view);

// Returns true if the clients of the restarted brokers hold up a change, or have halted it. With
// `may_hand_over`, the last moments of a watch are left to the next stop.
bool waits_for_clients(Operation& operation, const RestartParts& parts, bool may_hand_over,
                       const Situation& now, Step& step);

}  // namespace ballast::coordinator
