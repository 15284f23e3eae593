// Whether the cluster keeps serving if all nodes of one rack or zone fail together. Pure.
#pragma once

#include <map>
#include <string>

#include "coordinator/model/cluster_view.hpp"
#include "coordinator/plan/stops/may_stop.hpp"

namespace ballast::coordinator {

// `hosts` has the rack of each host for which it is known, by the address of its nodes. A broker
// has the rack that it reports, and so does any other node at its address. Unlike may_stop(), this
// lets the roles fail together, and does not ask whether the nodes could start again.
MayStop may_lose_rack(const ClusterView& view, const std::string& rack,
                      std::map<std::string, std::string> hosts, const StopPolicy& policy);

}  // namespace ballast::coordinator
