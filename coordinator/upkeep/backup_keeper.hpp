// Writes the scheduled backups.
#pragma once

#include <json/forwards.h>
#include "coordinator/state/cluster_folder.hpp"
#include "coordinator/upkeep/upkeep_parts.hpp"

namespace ballast::coordinator {

struct BackupParts {
    UpkeepParts upkeep;
    boost::asio::thread_pool& workers;  // A network file system must not hold up the journal.
    ClusterFolder folder;
    std::function<boost::asio::awaitable<Json::Value>()> journal;
};

// Runs for as long as the event loop.
boost::asio::awaitable<void> keep_backups(BackupParts parts);

}  // namespace ballast::coordinator
