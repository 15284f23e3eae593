// The platform of a cluster that Ballast did not create, and whose brokers have no agents.
#pragma once

#include "coordinator/platform/platform.hpp"
#include "coordinator/state/cluster_folder.hpp"

namespace ballast::coordinator {

// Blocks on files. Errors: not_found, invalid, io.
Result<std::unique_ptr<Platform>> make_attached_platform(const ClusterFolder& folder);

}  // namespace ballast::coordinator
