#pragma once

#include <cstdint>

#include "coordinator/model/partition_table.hpp"
#include "coordinator/plan/finding.hpp"

namespace ballast::coordinator {

// The replicas that a broker has, apart from the canary's.
NamedPartitions replicas_on(const PartitionTable& table, std::int32_t id);

}  // namespace ballast::coordinator
