// Before a KRaft node starts, it asks whether the quorum was recovered without its disk.
#pragma once

#include "agent/start/start_sequence.hpp"

namespace ballast::agent {

// Asks the coordinator and some agents at once. If nobody answers, only what the node has recorded
// counts. Errors: as MetadataVolume::check_start().
boost::asio::awaitable<Result<void>> check_quorum_recovery(const StartSequence& sequence);

}  // namespace ballast::agent
