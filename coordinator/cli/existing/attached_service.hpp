// Starts and stops the coordinator of an attached cluster, which systemd may run. All of it blocks.
#pragma once

#include "common/base/result.hpp"
#include "coordinator/state/cluster_folder.hpp"

namespace ballast::cli {

// Whether `ballast coordinator serve` has started the coordinator that runs now.
bool runs_as_service(const ClusterFolder& folder);

// Errors: timed_out, io.
Result<void> stop_attached_coordinator(const ClusterFolder& folder);
// Returns when it answers. If it was a service, systemd starts it. Errors: any.
Result<void> start_attached_coordinator(const ClusterFolder& folder, const ClusterRecord& record,
                                        bool was_service);

}  // namespace ballast::cli
