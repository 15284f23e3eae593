// Unclean leader election for the partitions whose last in-sync replica lost its disk.
#pragma once

#include <vector>

#include "common/base/result.hpp"
#include "common/kafka/elect_leaders.hpp"
#include "coordinator/admin/admin_cluster.hpp"

namespace ballast {

// Succeeds if every partition has a leader now. The error's code is Kafka's.
Result<void> check_elected(const kafka::ElectionResults& results);

// Kafka can elect a leader and still fail to respond in time; a second election then changes
// nothing. Errors: as ask_any_broker() and check_elected().
Result<void> elect_unclean(const AdminCluster& cluster,
                           const std::vector<kafka::TopicPartitions>& partitions);

}  // namespace ballast
