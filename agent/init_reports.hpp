// What ballast-init says of itself and its JVM, in the node's terms.
#pragma once

#include <cstdint>
#include <string>

#include "agent/node/node.hpp"
#include "common/base/clock.hpp"
#include "common/init_protocol/protocol.hpp"

namespace ballast::agent {

// `milliseconds` since 1970.
WallTime wall_time(std::uint64_t milliseconds);
// "PID:START", which tells one ballast-init from the next.
std::string init_name(std::uint32_t pid);
JvmExit exit_of(const init::Exited& exited);
JvmRunning running(const init::JvmId& jvm, std::uint64_t started_ms);

}  // namespace ballast::agent
