// Names become addresses, as the machine's getaddrinfo(3) has them: hosts file, DNS and the rest.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <boost/asio/ip/address.hpp>
#include <chrono>
#include <string>
#include <vector>

#include "common/base/result.hpp"

namespace ballast {

using Addresses = std::vector<boost::asio::ip::address>;

// At least one, the best first; of an IP address itself. getaddrinfo blocks, with a silent name
// server for many seconds, and cannot be broken off: it runs on a thread that nobody waits for,
// neither the caller after `limit` nor the end of the program. Who asks for the same name meanwhile
// shares its answer. Errors: unreachable (code UNKNOWN_HOST), which names the name.
boost::asio::awaitable<Result<Addresses>> look_up(std::string name,
                                                  std::chrono::milliseconds limit);

}  // namespace ballast
