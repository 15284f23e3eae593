// The nodes that should serve and do not. A new configuration may be what repairs them. Pure.
#pragma once

#include <string>

#include "coordinator/model/cluster_view.hpp"
#include "coordinator/plan/stops/roll_plan.hpp"

namespace ballast::coordinator {

// Whether it does not serve, although nobody has stopped it or put it on hold.
bool is_failing(const ClusterView& view, const NodeView& node);
// Whether it is failing and has no JVM, so that a restart stops nothing.
bool awaits_start(const ClusterView& view, const NodeView& node);
// Whether it awaits a start, or has crashed in the last ten minutes.
bool is_crashing(const ClusterView& view, const NodeView& node);
// Whether it has reached its restart limit.
bool is_in_crash_loop(const NodeView& node);
bool has_crashing_broker(const ClusterView& view);

// Returns a text such as "HELD CRASH_LOOP: the restart limit is reached".
std::string state_in_words(const NodeView& node);

// Plans the restarts for a new configuration. If a node is crashing, it goes first, and nothing is
// refused: the others are judged when their turn comes.
RollPlan plan_apply(const ClusterView& view, const RollOptions& options);

}  // namespace ballast::coordinator
