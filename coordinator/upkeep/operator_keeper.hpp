// Finishes the revocations of API tokens after a crash or a restore. It reports the agents that may
// still accept a revoked operator certificate, and operator bundles that cannot be told apart.
#pragma once

#include <boost/asio/awaitable.hpp>

#include "coordinator/admin/admin_work.hpp"
#include "coordinator/state/cluster_folder.hpp"
#include "coordinator/upkeep/upkeep_parts.hpp"

namespace ballast::coordinator {

// Runs for as long as the event loop.
boost::asio::awaitable<void> keep_operator_access(UpkeepParts parts, ClusterFolder folder,
                                                  Administer administer);

}  // namespace ballast::coordinator
