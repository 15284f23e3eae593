// Turns the warnings and symptoms of nodes into health findings. None of them blocks a restart.
// Pure.
#pragma once

#include <vector>

#include "coordinator/model/cluster_view.hpp"
#include "coordinator/plan/finding.hpp"

namespace ballast::coordinator {

std::vector<Finding> find_node_symptoms(const ClusterView& view);

Finding finding_of_notice(const Notice& notice);
// Whether it says that a broker is down which has returned since.
bool is_outdated_notice(const ClusterView& view, const Finding& finding);

// What to add to the description of a node that is starting because it has crashed.
std::string crash_before_start(const NodeView& node);

}  // namespace ballast::coordinator
