// Runs the repair of lost SCRAM users after each start of a KRaft node, and every five minutes.
#pragma once

#include <boost/asio/awaitable.hpp>

#include "coordinator/admin/admin_work.hpp"
#include "coordinator/upkeep/upkeep_parts.hpp"

namespace ballast::coordinator {

// Runs for as long as the event loop.
boost::asio::awaitable<void> keep_scram_users(UpkeepParts parts, Administer administer);

}  // namespace ballast::coordinator
