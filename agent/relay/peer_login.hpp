// An agent's way into Kafka where its own broker cannot help: by the login of brokers.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <chrono>
#include <cstdint>
#include <string>

#include "common/cluster/node_folder.hpp"
#include "common/cluster/node_identity.hpp"
#include "common/document/brokers_listeners.hpp"
#include "common/kafka/connection.hpp"

namespace ballast::agent {

struct PeerLogin {
    std::uint16_t port = 0;
    std::string password;
    tls::Context tls;  // null: in clear

    // Blocks on the disk. Errors: not_found, io, invalid.
    static Result<PeerLogin> for_brokers(const NodeFolder& folders,
                                         const document::BrokersListener& listener);
    // Reaches the controllers as the node's last start did. Errors: likewise.
    static Result<PeerLogin> for_quorum(const NodeFolder& folders);
    // By what the start of this controller left in memory. Errors: likewise.
    static Result<PeerLogin> for_controllers(const NodeIdentity& controller);
};

// To the node of this `host`, at `address`. Errors: those of kafka::Connection.
boost::asio::awaitable<Result<kafka::Connection>> log_in_as_peer(PeerLogin login, std::string host,
                                                                 std::string address,
                                                                 std::chrono::milliseconds limit);

}  // namespace ballast::agent
