// When a broker that is a controller, too, may be stopped: one at a time, never the majority, never
// while another one is behind. Pure.
#pragma once

#include <span>
#include <string>

#include "coordinator/model/cluster_view.hpp"
#include "coordinator/plan/ensemble.hpp"

namespace ballast::coordinator {

// Of these nodes together. Nothing where the cluster has ZooKeeper, or none of them votes.
ServerStop may_stop_controllers(const ClusterView& view, std::span<const std::string> names,
                                const StopPolicy& policy);

}  // namespace ballast::coordinator
