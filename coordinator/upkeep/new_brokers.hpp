// Decides whether declared topics wait for the brokers of a new cluster. Kafka places a topic on
// the brokers that have registered, so a broker that starts a second later would get none of it.
// Pure.
#pragma once

#include <chrono>
#include <string>
#include <vector>

#include "coordinator/model/cluster_view.hpp"

namespace ballast::coordinator {

// Returns the names of the unregistered brokers that hold no replicas. `waited` is the time since
// Kafka first responded to this coordinator; after two minutes, no broker is awaited.
std::vector<std::string> awaited_new_brokers(const ClusterView& view, SteadyTime::duration waited);

}  // namespace ballast::coordinator
