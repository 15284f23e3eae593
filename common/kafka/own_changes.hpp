// Narrow approvals for the changes that Ballast makes for its own work. Each purpose allows only
// its own settings or topic. All other changes need the guard in coordinator/guard.
#pragma once

#include <cstdint>
#include <string>

#include "common/kafka/alter_partition_reassignments.hpp"
#include "common/kafka/create_partitions.hpp"
#include "common/kafka/create_topics.hpp"
#include "common/kafka/delete_topics.hpp"
#include "common/kafka/incremental_alter_configs.hpp"

namespace ballast::kafka {

enum class OwnPurpose : std::uint8_t {
    throttle,
    cordon,
    canary,
    log_level,
    certificate_reload,
    // The broker settings of an accepted configuration or of an operation, or its reassignments.
    // The gate checked their consent before it stored them.
    journaled,
};

// Each returns the body of the request. Errors: internal, if the purpose does not allow it.
Result<std::string> approve_own(OwnPurpose purpose, const IncrementalAlterConfigs& request);
Result<std::string> approve_own(OwnPurpose purpose, const CreateTopics& request);
Result<std::string> approve_own(OwnPurpose purpose, const CreatePartitions& request);
Result<std::string> approve_own(OwnPurpose purpose, const DeleteTopics& request);
Result<std::string> approve_own(OwnPurpose purpose, const AlterPartitionReassignments& request);

}  // namespace ballast::kafka
