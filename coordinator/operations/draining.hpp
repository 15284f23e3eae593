// `ballast node drain`: brokers hand over their leadership, and the operation then pauses. Resuming
// or cancelling it restores the replica orders and returns the leadership. Pure.
#pragma once

#include <optional>
#include "coordinator/operations/advance.hpp"

namespace ballast::coordinator {

// The code of a drain that has paused because it is complete.
inline constexpr const char* kDrained = "DRAINED";

RollPlan plan_drain(const ClusterView& view, const RollOptions& options);
std::optional<Batch> next_drained(Operation& operation, Attention& attention, const Situation& now,
                                  Step& step);
bool follow_drain(Operation& operation, Attention& attention, const Situation& now, Step& step);

std::string undrain_command(const Operation& drain);

}  // namespace ballast::coordinator
