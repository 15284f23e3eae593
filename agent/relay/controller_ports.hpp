// Tests the controller listener that a node does not use yet, before the node is switched to it.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <boost/asio/thread_pool.hpp>

#include "common/agent_api/symptoms.hpp"
#include "common/cluster/node_folder.hpp"

namespace ballast::agent {

// If the node's last start had two controller listeners, it logs in to the second one of every
// controller. Errors: not_found, io, invalid (of the node's own files).
boost::asio::awaitable<Result<agent_api::ControllerPorts>> test_controller_ports(
    NodeFolder folders, boost::asio::thread_pool& disk);

}  // namespace ballast::agent
