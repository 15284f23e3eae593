// The agent's own way to the cluster's ZooKeeper servers. Where these have TLS, the node's folder
// for secrets has the password of their login and the authority of their certificates.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <chrono>
#include <string>

#include "common/base/result.hpp"
#include "common/cluster/node_identity.hpp"
#include "common/zookeeper/server_status.hpp"
#include "common/zookeeper/session.hpp"

namespace ballast::agent {

// With any server of the ensemble. Errors: as zookeeper::Session has them.
boost::asio::awaitable<Result<zookeeper::Session>> open_session(NodeIdentity identity,
                                                                std::chrono::milliseconds limit);
boost::asio::awaitable<Result<zookeeper::Session>> open_session_with(
    NodeIdentity identity, std::string address, std::chrono::milliseconds limit);
// With the node's own one.
boost::asio::awaitable<Result<zookeeper::Session>> open_own_session(
    NodeIdentity identity, std::chrono::milliseconds limit);

// What another server says of itself. Errors: as zookeeper::srvr().
boost::asio::awaitable<Result<zookeeper::ServerStatus>> ask_server(NodeIdentity identity,
                                                                   std::string address,
                                                                   std::chrono::milliseconds limit);

// Where a server takes the agent beside it, on 2181, always in clear.
std::string own_server(const NodeIdentity& identity);

}  // namespace ballast::agent
