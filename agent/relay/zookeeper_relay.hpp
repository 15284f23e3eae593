// What this node's ZooKeeper server says of itself.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <chrono>
#include <cstdint>
#include <string>

#include "common/base/result.hpp"
#include "common/zookeeper/server_status.hpp"

namespace ballast::agent {

// `srvr`, and of a leader `mntr` for its followers; each within `limit`.
// Errors: unreachable (ZOOKEEPER_DOWN: nothing listens, so it does not serve; BAD_ANSWER),
// timed_out (ZOOKEEPER_SILENT).
boost::asio::awaitable<Result<zookeeper::ServerStatus>> ask_zookeeper(
    std::string address, std::uint16_t port, std::chrono::milliseconds limit);

}  // namespace ballast::agent
