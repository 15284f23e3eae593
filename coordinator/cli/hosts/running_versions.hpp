// Which versions of Ballast run in a cluster, and whether this one would replace a newer one.
#pragma once

#include <json/value.h>

#include <string>

#include "common/http/client.hpp"
#include "coordinator/state/cluster_folder.hpp"

namespace ballast::cli {

// A host's directory is not in the user's list of clusters, so it is used directly.
Result<Json::Value> ask_cluster(const ClusterFolder& folder, http::ClientRequest request);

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
