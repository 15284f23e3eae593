// A thread dump of a node's JVM, taken by its agent and found in the node's log.
#pragma once

#include <chrono>
#include <functional>
#include <string>

#include "common/agent_api/agent.hpp"
#include "common/base/clock.hpp"
#include "common/base/result.hpp"
#include "common/cluster/node_identity.hpp"
#include "coordinator/admin/support/log_source.hpp"

namespace ballast {

struct ThreadDumpPorts {
    const agent_api::Agents& agents;
    LogSource& log;
    const Clock& clock;
    // Waits; true when the user broke it off.
    std::function<bool(std::chrono::milliseconds)> pause;
};

// Blocks for at most 10 seconds and the requests in them. Errors: unreachable, refused, timed_out
// (no dump came), io (what the agent says, broken off).
Result<std::string> take_thread_dump(const ThreadDumpPorts& ports, const NodeIdentity& node);

}  // namespace ballast
