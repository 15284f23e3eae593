// Tells a broker that is catching up from one that its slow disk has pushed out of the ISRs. Pure.
#pragma once

#include "coordinator/model/cluster_view.hpp"

namespace ballast::coordinator {

// Updates `sync` and `caught_up` of each broker after a snapshot. A broker counts as pushed out
// only if it was seen in sync, and its disk was already sick when it fell behind.
void note_catch_up(std::vector<NodeView>& nodes, const PartitionTable& table, SteadyTime now);

// Sets `fenced_since` by a new snapshot. One without a controller may be an isolated broker's own.
void note_fencing(std::vector<NodeView>& nodes, const KafkaView& kafka);

}  // namespace ballast::coordinator
