// Calls several agents at the same time.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <vector>

namespace ballast::coordinator {

// It ends when all calls have, also after a cancellation.
boost::asio::awaitable<void> run_concurrently(std::vector<boost::asio::awaitable<void>> calls);

}  // namespace ballast::coordinator
