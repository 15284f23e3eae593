// Turns in which controllers get a vote, or give it up: one change at a time, each read back from
// the leader. Pure.
#pragma once

#include "coordinator/operations/turns.hpp"

namespace ballast::coordinator {

// A controller that is gone may lose its vote, so its agent need not be heard.
RollPlan plan_votes(const ClusterView& view, const RollOptions& options);
std::optional<Batch> next_vote(Operation& operation, Attention& attention, const Situation& now,
                               Step& step);
bool follow_vote(Operation& operation, Attention& attention, const Situation& now, Step& step);

}  // namespace ballast::coordinator
