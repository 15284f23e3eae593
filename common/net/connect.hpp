// The one way to a node's port, for all protocols.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <chrono>
#include <cstdint>
#include <string>

#include "common/base/result.hpp"

namespace ballast {

// Connects `socket` to an IP address or a name. A name is looked up each time, since nodes move,
// and each of its addresses gets its part of the limit. The value tells why the first address did
// not take the connection; empty: connected. Processes started meanwhile do not inherit the socket.
// Errors: timed_out, unreachable (code UNKNOWN_HOST: the name has no address, or nobody told it in
// time), io.
boost::asio::awaitable<Result<boost::system::error_code>> connect_to(
    boost::asio::ip::tcp::socket& socket, std::string address, std::uint16_t port,
    std::chrono::milliseconds limit);

}  // namespace ballast
