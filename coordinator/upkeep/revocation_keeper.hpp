// Delivers the list of revoked users to every node that holds another one, and reports the brokers
// that do not enforce it, a list that fills up, and a clock that would date it wrongly.
#pragma once

#include <boost/asio/awaitable.hpp>

#include "coordinator/admin/admin_work.hpp"
#include "coordinator/state/cluster_folder.hpp"
#include "coordinator/upkeep/upkeep_parts.hpp"

namespace ballast::coordinator {

// Runs for as long as the event loop.
boost::asio::awaitable<void> keep_revocations(UpkeepParts parts, ClusterFolder folder,
                                              Administer administer);

}  // namespace ballast::coordinator
