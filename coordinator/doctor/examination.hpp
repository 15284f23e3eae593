// Reads everything that `ballast doctor` reports.
#pragma once

#include "coordinator/direct/direct_cluster.hpp"
#include "coordinator/doctor/audit.hpp"

namespace ballast::coordinator {

// An upgrade needs only the nodes and the settings that differ from Kafka's defaults.
enum class Examined : std::uint8_t { everything, for_upgrade };

// Blocks. `limit` applies to each request. Errors: unreachable, if the metadata cannot be read.
Result<AuditFacts> examine(const std::shared_ptr<DirectCluster>& cluster,
                           std::chrono::milliseconds limit, Examined scope = Examined::everything);

}  // namespace ballast::coordinator
