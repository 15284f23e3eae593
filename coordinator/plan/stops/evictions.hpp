// Decisions for a platform that evicts nodes and replaces their volumes without asking. Pure.
#pragma once

#include "coordinator/model/cluster_view.hpp"
#include "coordinator/plan/stops/may_stop.hpp"

namespace ballast::coordinator {

// A node that is evicted must go even if some partition can never spare a replica, and each role
// is judged by itself: a drained host may hold a broker and a member of the quorum.
inline constexpr auto kEvictionPolicy = StopPolicy{.by_role = true}.with_consent();

// How many nodes of this role may be unavailable: 1 or 0. The platform chooses the node, so 1 means
// that any node can be spared, or that one is down, will stay down, and is not needed.
int eviction_budget(const ClusterView& view, Role role);

// A controller that serves without a vote, if all other voters are caught up with their leader.
// They are a majority then, and stay one while its vote is replaced. Null otherwise.
const NodeView* vote_to_restore(const ClusterView& view);

}  // namespace ballast::coordinator
