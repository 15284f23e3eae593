// Sets a partition's copy aside between two JVMs. The broker cannot return to the ISR while it is
// down, so a check at this point stays true. If the check fails, the broker starts with its copy.
#pragma once

#include "agent/start/start_sequence.hpp"

namespace ballast::agent {

// Does nothing without a request. Otherwise, the verdict makes the node repeat its start checks.
boost::asio::awaitable<std::optional<StartVerdict>> replace_replica(const StartSequence& sequence,
                                                                    const Prepared& jvm);

}  // namespace ballast::agent
