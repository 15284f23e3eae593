// From Kafka 4.3 on, a scale-in cordons the leaving brokers, so that they get no new partitions
// while they are drained. The operation's goal is the ledger of these cordons. Pure.
#pragma once

#include <optional>
#include <string_view>

#include "coordinator/reconcile/stage.hpp"

namespace ballast::coordinator {

inline constexpr std::string_view kCordonKey = "cordoned.log.dirs";

inline constexpr std::string_view kCordonBrokers = "cordon-brokers";
// Its items are the brokers that no longer have a cordon. One that does not serve keeps it.
inline constexpr std::string_view kUncordonBrokers = "uncordon-brokers";

// Kafka refuses a replica list that names a cordoned broker, and the first reassignment of each
// partition names the leaving one. The cordon therefore waits until all of them have begun.
std::optional<Action> cordons_to_set(const Operation& operation, const Operation& child,
                                     const StageMemory& memory, const Observed& seen);

// Kafka refuses to move replicas back to a cordoned broker, so a cancel lifts the cordons at once.
// A broker that is down or removed loses its cordon when a broker with its ID serves again, also
// after the operation has ended.
std::optional<Action> cordons_to_lift(const Operation& operation, const ClusterView& view);
void note_uncordoned(Operation& operation, const ActionReport& report);

// Only the broker itself accepts a change of its cordon.
bool takes_cordon_changes(const ClusterView& view, const NodeView& broker);

}  // namespace ballast::coordinator
