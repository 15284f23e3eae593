// The CLI on a workstation renews its operator certificate before it runs a command.
#pragma once

#include "common/base/clock.hpp"
#include "common/base/result.hpp"
#include "coordinator/state/cluster_folder.hpp"

namespace ballast {

// Does nothing unless `folder` is a workstation's and the cluster's CA signed a certificate that is
// due. It logs in with the CLI's token, so it also works after the expiry. The key stays, so a
// command that runs at the same time never reads half a pair. It takes at most two seconds.
// Errors: those of ask_coordinator(), invalid, io.
Result<void> renew_workstation_certificate(const ClusterFolder& folder, WallTime now);

}  // namespace ballast
