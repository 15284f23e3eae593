// Nodes that leave a cluster on this machine for good.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "coordinator/cli/output/terminal.hpp"
#include "coordinator/state/cluster_folder.hpp"

namespace ballast::cli {

// Stops those that `after` has not, keeps their folders under removed/ unless `purge` says that
// they go, too, and tells the coordinator. Nobody needs them any more: brokers hold no replica, the
// others have no vote. Broken off at any moment, the same call goes on. The exit code; blocks.
// If `once_stopped` fails, the nodes stay stopped and remain part of the cluster.
int part_with(const ClusterFolder& folder, Role role, const document::Document& after, bool purge,
              Terminal& terminal, const std::function<Result<void>()>& once_stopped = {});

// The folder of a node that has ended goes to removed/, or with `purge` for good. Errors: io.
Result<void> put_aside(const ClusterFolder& folder, const std::string& name, bool purge);

}  // namespace ballast::cli
