// When a node may be stopped that only keeps metadata, a ZooKeeper server or a controller: one at a
// time, never the majority, never while another is behind, never together with a broker, never
// while a partition waits for a replica to reach its min ISR, as far as is known. Pure.
#pragma once

#include <vector>

#include "coordinator/model/cluster_view.hpp"
#include "coordinator/plan/ensemble.hpp"
#include "coordinator/plan/finding.hpp"
#include "coordinator/plan/stops/may_stop.hpp"

namespace ballast::coordinator {

// `of_brokers`: what brokers_object() says.
ServerStop may_stop_server(const ClusterView& view, const NodeView& server,
                           const std::vector<Blocker>& of_brokers, const StopPolicy& policy);

// Why no such server at all may be stopped for the brokers' sake. Looks at every partition.
std::vector<Blocker> brokers_object(const ClusterView& view, Role server);

}  // namespace ballast::coordinator
