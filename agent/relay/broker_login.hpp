// The agent's own way to its broker: the AGENT listener, as its super user.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <chrono>
#include <cstdint>
#include <filesystem>
#include <string>

#include "common/base/result.hpp"
#include "common/cluster/node_identity.hpp"
#include "common/cluster/ports.hpp"
#include "common/kafka/connection.hpp"

namespace ballast::agent {

struct BrokerLogin {
    std::string name;     // of the node
    std::string address;  // of its AGENT listener
    std::uint16_t port = ports::kBrokerAgent;
    std::filesystem::path password;  // another one at each start of the broker

    static BrokerLogin of(const NodeIdentity& identity);
};

// Errors: unreachable (also where the broker was not started yet), timed_out, refused, as
// kafka::Connection has them.
boost::asio::awaitable<Result<kafka::Connection>> log_in(BrokerLogin login, std::string client_id,
                                                         std::chrono::milliseconds limit);

}  // namespace ballast::agent
