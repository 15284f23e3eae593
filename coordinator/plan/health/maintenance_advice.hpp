// The next steps that must differ because a host is in maintenance. Pure.
#pragma once

#include <string>
#include <vector>

#include "coordinator/model/cluster_view.hpp"
#include "coordinator/plan/finding.hpp"

namespace ballast::coordinator {

// Replaces the advice to start or to look for nodes whose host may be switched off.
void advise_on_maintenance(const ClusterView& view, std::vector<Finding>& findings);

struct Stall {
    std::string message;        // what is wrong, and the way out
    bool is_explained = false;  // The cause is known, and waiting does not remove it.
};
Stall explain_not_serving(const NodeView& node);
// The broker serves, but some of its replicas are out of sync.
Stall explain_out_of_sync(const ClusterView& view, const NodeView& broker);

}  // namespace ballast::coordinator
