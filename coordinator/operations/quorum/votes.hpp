// Turns in which controllers get a vote, or give it up: one change at a time, each read back from
// the leader. Pure.
#pragma once

#include "coordinator/operations/quorum/quorum_state.hpp"
#include "coordinator/operations/restarts/restart_state.hpp"
#include "coordinator/operations/step.hpp"

namespace ballast::coordinator {

// Why the node's vote cannot be added or removed now. It is empty if it can.
std::string vote_objection(const ClusterView& view, const NodeView& node, bool adds);
// Whether the leader has reported the change since that time.
bool has_vote_changed(const ClusterView& view, const NodeView& node, bool adds, SteadyTime since);

// A controller that is gone may lose its vote, so its agent need not be heard.
RollPlan plan_votes(const ClusterView& view, const RollOptions& options);
Batch next_vote(const Operation& operation, const ClusterView& view);
bool follow_vote(Operation& operation, QuorumState& quorum, NodesInHand& nodes,
                 const Situation& now, Step& step);

}  // namespace ballast::coordinator
