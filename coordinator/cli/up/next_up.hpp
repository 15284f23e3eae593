// What `down` can tell beforehand: why the next `up` would not bring the cluster back.
#pragma once

#include <string>
#include <vector>

#include "common/agent_api/node_report.hpp"
#include "coordinator/state/cluster_folder.hpp"

namespace ballast::cli {

// "kafka-0 would not start again: DISK_NEARLY_FULL: ..."; empty where nothing would hold its JVM,
// or an older agent does not tell.
std::string held_next_start(const agent_api::NodeReport& report);

// Asks the agents of these nodes, which run, and looks for what `up` needs on this machine. Takes
// two seconds at most where agents do not answer.
std::vector<std::string> obstacles_to_next_up(const ClusterFolder& folder,
                                              const ClusterRecord& record,
                                              const std::vector<NodeIdentity>& running);

}  // namespace ballast::cli
