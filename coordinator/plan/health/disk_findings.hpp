// Brokers' disks that will be full soon, or are much fuller than others. Pure.
#pragma once

#include <vector>

#include "coordinator/model/cluster_view.hpp"
#include "coordinator/plan/finding.hpp"

namespace ballast::coordinator {

std::vector<Finding> find_disk_troubles(const ClusterView& view);

}  // namespace ballast::coordinator
