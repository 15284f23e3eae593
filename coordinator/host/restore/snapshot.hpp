// Collects the state that a backup holds, whether or not the coordinator is running.
#pragma once

#include <json/forwards.h>

#include <functional>
#include <string>
#include <vector>

#include "common/base/clock.hpp"
#include "common/base/result.hpp"
#include "coordinator/state/backup_file.hpp"

namespace ballast {

// Sends a GET request for this path to the cluster's coordinator.
using CoordinatorGet = std::function<Result<Json::Value>(const std::string& path)>;

struct Snapshot {
    Backup backup;
    std::vector<std::string> warnings;
};

// An empty `get` leaves out the journal. Errors: refused, unreachable, not_found, invalid, io.
Result<Snapshot> take_snapshot(const ClusterFolder& folder, const CoordinatorGet& get,
                               WallTime now);

}  // namespace ballast
