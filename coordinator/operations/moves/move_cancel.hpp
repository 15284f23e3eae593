// Cancelling a rebalance: which of its reassignments are cancelled in Kafka, and what remains.
// Pure.
#pragma once

#include <string>

#include "coordinator/operations/moves/move_state.hpp"
#include "coordinator/operations/moves/move_survey.hpp"
#include "coordinator/operations/step.hpp"

namespace ballast::coordinator {

// The broker that takes requests for reassignments; null: there is none now.
const NodeView* reassignment_broker(const ClusterView& view);

// False if going back to `target` would drop in-sync replicas that the partition needs.
bool may_go_back(const KafkaView& kafka, const PartitionView& partition,
                 const MoveSurvey::Ids& target);

// Cancels the operation's own reassignments: those that it began before it was cancelled and, once
// the cancel is abandoned, those that move replicas back. True if there is any to cancel.
bool cancel_reassignments(const Moves& moves, const MoveSurvey& survey, MoveState& moving,
                          const Situation& now, Step& step);

// Names the partitions that are not back; empty: all are.
std::string describe_remains(const Moves& moves, const MoveSurvey& survey);

}  // namespace ballast::coordinator
