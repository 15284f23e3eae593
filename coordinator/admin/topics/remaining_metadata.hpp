// Emptying a log directory moves only partitions. This finds the KRaft metadata log that stays.
#pragma once

#include <string>
#include "coordinator/admin/admin_cluster.hpp"

namespace ballast {

// Says where the log stays and how to replace such a disk. It is empty if no broker keeps its
// metadata log in that directory.
Result<std::string> describe_remaining_metadata(const std::string& dir,
                                                const AdminCluster& cluster);

}  // namespace ballast
