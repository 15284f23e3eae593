// Asks a broker which client libraries use it. Errors of all: those of visit_beans().
#pragma once

#include <boost/asio/awaitable.hpp>
#include <chrono>
#include <vector>

#include <set>
#include "common/agent_api/agent.hpp"
#include "coordinator/model/client_software.hpp"

namespace ballast::coordinator {

// One entry for each listener, library and network thread that has an open connection.
boost::asio::awaitable<Result<std::vector<ConnectedClient>>> read_connected_clients(
    agent_api::Agent& agent, std::chrono::milliseconds limit);

// The listeners, in upper case, to which a client has logged in since the broker started.
boost::asio::awaitable<Result<std::set<std::string>>> read_listeners_with_logins(
    agent_api::Agent& agent, std::chrono::milliseconds limit);

// One request is recent for about 10 minutes, and a thousand per second for about 20. Brokers
// before Kafka 3.7 do not count them.
boost::asio::awaitable<Result<std::vector<DeprecatedRequest>>> read_deprecated_requests(
    agent_api::Agent& agent, std::chrono::milliseconds limit);

}  // namespace ballast::coordinator
