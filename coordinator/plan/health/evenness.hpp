// Whether brokers carry about equal parts, and each partition's replicas are in as many racks as
// there are: what `ballast rebalance` mends. Pure.
#pragma once

#include <vector>

#include "coordinator/model/cluster_view.hpp"
#include "coordinator/plan/finding.hpp"

namespace ballast::coordinator {

// By the number of replicas; their bytes are known to a plan alone.
std::vector<Finding> find_unevenness(const ClusterView& view);

}  // namespace ballast::coordinator
