// Collects what is known of a cluster's nodes before `up` or `down` decides.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "common/cluster/node_identity.hpp"
#include "coordinator/admin/agents.hpp"
#include "coordinator/cli/up/start_plan.hpp"
#include "coordinator/platform/local/processes.hpp"
#include "coordinator/state/cluster_folder.hpp"

namespace ballast::cli {

// Every node that has a folder with an identity. `agents` empty: no certificates yet, nobody is
// asked. Blocks for as long as an agent may take to answer.
std::vector<NodeFacts> collect_facts(const ClusterFolder& folder,
                                     const std::vector<NodeIdentity>& nodes, Processes& processes,
                                     const agent_api::Agents& agents);

}  // namespace ballast::cli
