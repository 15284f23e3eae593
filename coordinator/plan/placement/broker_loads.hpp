// Estimates the client traffic of partitions, and adds up what each broker carries. Pure.
#pragma once

#include "coordinator/plan/placement/rebalance_plan.hpp"

namespace ballast::coordinator {

// Kafka measures traffic by topic, so it is divided among the partitions by their sizes. This stays
// right after leaders have moved. The result is empty unless every broker was measured.
std::vector<double> partition_traffic(const KafkaView& kafka,
                                      const std::map<std::int32_t, DiskUse>& brokers,
                                      std::span<const std::int64_t> sizes);

// Counts each partition for its preferred leader.
std::vector<RebalancePlan::Broker> broker_loads(const ReassignmentInput& input,
                                                const std::vector<PartitionMove>& moves);

}  // namespace ballast::coordinator
