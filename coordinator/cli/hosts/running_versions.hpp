// Which versions of Ballast run in a cluster, and whether this one would replace a newer one.
#pragma once

#include <string>

#include "coordinator/state/cluster_folder.hpp"

namespace ballast::cli {

struct RunningCoordinator {
    std::string version;
    std::string sha256;

    bool operator==(const RunningCoordinator&) const = default;
};

Result<RunningCoordinator> running_coordinator(const ClusterFolder& folder);

// Errors of both: refused (DOWNGRADE_REFUSED).
Result<void> check_not_newer(const std::string& program, const std::string& runs);
Result<void> check_no_downgrade(const ClusterFolder& folder);

// Errors: as check_version_floor().
Result<void> check_none_too_old(const ClusterFolder& folder);

}  // namespace ballast::cli
