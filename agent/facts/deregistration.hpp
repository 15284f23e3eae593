// ZooKeeper keeps the registration of a broker that was killed until its session ends, 18 s by
// default, and as long its partitions have no leader. Its agent knows at once that it is dead.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <chrono>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/clock.hpp"
#include "common/base/result.hpp"
#include "common/cluster/node_identity.hpp"

namespace ballast::agent {

struct DeadBroker {
    NodeIdentity identity;
    std::vector<std::string> endpoints;  // that it registered, sorted
    std::chrono::milliseconds session_timeout{};
    SteadyTime ended;
};
// Of the server.properties that its JVM had. Pure.
DeadBroker dead_broker(NodeIdentity identity, std::string_view server_properties, SteadyTime ended);

// Whether the JVM PID:TICKS:BOOT ended on this machine since it booted. What ran elsewhere, or
// before, is not known.
bool has_ended_here(std::string_view incarnation);

// Removes what its session still holds: the registration, then the controller's role. False: it
// held nothing. Tries again for as long as nobody else can have its id, half a session timeout.
// Errors: as zookeeper::Session has them; ZooKeeper ends the session by itself then.
boost::asio::awaitable<Result<bool>> deregister(DeadBroker broker);

}  // namespace ballast::agent
