// The turns of an operation that moves replicas: all brokers that are concerned are in hand at
// once, and Kafka is given a few partitions at a time. Level-triggered: how far a partition is,
// Kafka's own metadata tell. Pure.
#pragma once

#include <optional>

#include "coordinator/operations/advance.hpp"

namespace ballast::coordinator {

// Its nodes are those of which replicas come or go. Refused where one that takes some does not
// serve.
RollPlan plan_moves(const ClusterView& view, const RollOptions& options);

std::optional<Batch> next_moves(Operation& operation, Attention& attention, const Situation& now,
                                Step& step);
bool follow_moves(Operation& operation, Attention& attention, const Situation& now, Step& step);

}  // namespace ballast::coordinator
