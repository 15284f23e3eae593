// Moves leadership away from brokers a few partitions at a time. A controlled shutdown moves all at
// once, and the last client then waits for all. No request names a leader, so another replica is
// put first and a preferred election follows. Pure.
#pragma once

#include "coordinator/operations/advance.hpp"

namespace ballast::coordinator {

// Takes the next step for the brokers whose turn it is. It returns true once every partition has
// had one attempt. It never blocks a restart for long: the controlled shutdown moves what is left.
bool hand_over_leaders(Operation& operation, Attention& attention, const Situation& now,
                       Step& step);

// The partitions that those brokers still lead, apart from the canary's.
NamedPartitions still_led(const Operation& operation, const ClusterView& view);

}  // namespace ballast::coordinator
