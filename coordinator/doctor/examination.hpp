// Reads everything that `ballast doctor` reports.
#pragma once

#include "coordinator/direct/direct_cluster.hpp"
#include "coordinator/doctor/audit.hpp"

namespace ballast::coordinator {

// Blocks. `limit` applies to each request. Errors: unreachable, if the metadata cannot be read.
Result<AuditFacts> examine(const std::shared_ptr<DirectCluster>& cluster,
                           std::chrono::milliseconds limit);

}  // namespace ballast::coordinator
