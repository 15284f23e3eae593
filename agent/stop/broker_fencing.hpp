// KRaft leaves a dead broker its partitions until its session expires. Its agent knows at once
// that it is dead, and has the active controller fence it.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <cstdint>
#include <optional>
#include "agent/relay/peer_login.hpp"
#include "common/base/clock.hpp"
#include "common/base/result.hpp"
#include "common/cluster/node_identity.hpp"

namespace ballast::agent {

struct DeadRegistration {
    std::int64_t epoch = 0;
    PeerLogin login;
    std::optional<std::int32_t> led_epoch;  // It has a value if the JVM was the active controller.
};

// Empty after a clean shutdown, because a heartbeat would then only delay the next start. Call it
// after the JVM was reaped and before the next one starts. Blocks. Errors: io, invalid, not_found.
Result<std::optional<DeadRegistration>> read_dead_registration(const NodeFolder& folders,
                                                               const NodeIdentity& broker);

// Has the other voters elect a new active controller at once, if the JVM was the active one. True
// if any voter was told. Otherwise, they wait for their fetch timeout.
boost::asio::awaitable<bool> start_election(NodeIdentity broker, DeadRegistration dead);

// Finds the active controller, waiting a few seconds for an election, and sends it one heartbeat.
// False if the broker died during its controlled shutdown. After an error, the session expires.
boost::asio::awaitable<Result<bool>> fence_broker(NodeIdentity broker, DeadRegistration dead,
                                                  const Clock& clock);

}  // namespace ballast::agent
