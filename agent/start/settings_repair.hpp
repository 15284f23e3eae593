// Takes back dynamic settings before a broker starts, because they would kill it again.
//
// In combined mode, the quorum that stores them dies with the brokers. The node then runs once with
// only its controller role, which does not apply the broker's settings. As soon as a majority runs,
// the change is an ordinary request. A node that has finished starts normally, and so supplies the
// majority for those that come later.
#pragma once

#include "agent/start/start_sequence.hpp"

namespace ballast::agent {

// Does nothing without a request. Otherwise, the verdict makes the node repeat its start checks.
boost::asio::awaitable<std::optional<StartVerdict>> repair_settings(const StartSequence& sequence,
                                                                    const Prepared& jvm);

}  // namespace ballast::agent
