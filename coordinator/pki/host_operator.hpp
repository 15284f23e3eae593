// The CLI on the coordinator's host has its own directory, like a workstation. It can read the CA
// there, so it renews its access by itself, even after it has missed a whole CA rotation.
#pragma once

#include "common/base/clock.hpp"
#include "coordinator/state/cluster_folder.hpp"

namespace ballast {

// Records that the coordinator of the CLI's `folder` is installed in `home`. Errors: io.
Result<void> link_to_host(const ClusterFolder& folder, const ClusterFolder& home);

// Updates the trusted CAs, the default token and the operator certificate if necessary. It does
// nothing unless this host has the cluster's current coordinator. Errors: io, invalid, timed_out.
Result<void> renew_from_host(const ClusterFolder& folder, WallTime now);

}  // namespace ballast
