// What `ballast rebalance --disks` would do, on all brokers, and why it may not begin. Pure.
#pragma once

#include "coordinator/plan/placement/rebalance_plan.hpp"

namespace ballast::coordinator {

// As plan_rebalance(), whose names of topics it takes as checked.
RebalancePlan plan_disks(const ClusterView& view, const std::map<std::int32_t, DiskUse>& disks,
                         const RebalanceOptions& options);

}  // namespace ballast::coordinator
