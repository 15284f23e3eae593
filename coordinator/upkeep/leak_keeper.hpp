// Reports the settings of an existing cluster that a new one would be refused.
#pragma once

#include <boost/asio/awaitable.hpp>

#include "coordinator/upkeep/upkeep_parts.hpp"

namespace ballast::coordinator {

// Runs for as long as the event loop.
boost::asio::awaitable<void> keep_leak_findings(UpkeepParts parts);

}  // namespace ballast::coordinator
