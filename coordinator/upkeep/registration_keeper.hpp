// Unregisters KRaft brokers that were removed from the cluster, on every platform and whichever
// version of Ballast removed them. former_brokers.hpp decides which.
#pragma once

#include <boost/asio/awaitable.hpp>

#include "coordinator/upkeep/upkeep_parts.hpp"

namespace ballast::coordinator {

// Runs for as long as the event loop.
boost::asio::awaitable<void> keep_registrations(UpkeepParts parts);

}  // namespace ballast::coordinator
