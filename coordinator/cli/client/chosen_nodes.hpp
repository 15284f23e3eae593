// The nodes that a command line names, with their cluster.
#pragma once

#include <string>
#include <vector>

#include "common/agent_api/agent.hpp"
#include "common/base/result.hpp"
#include "common/cluster/desired_state.hpp"
#include "common/cluster/node_identity.hpp"
#include "coordinator/cli/client/cluster_choice.hpp"
#include "coordinator/cli/output/terminal.hpp"
#include "coordinator/state/cluster_folder.hpp"

namespace ballast::cli {

struct ChosenNodes {
    ClusterFolder folder;
    std::vector<NodeIdentity> nodes;  // in the cluster's order; all where no name is given
};

// read_nodes(). On a workstation, it first copies the members if the coordinator has changed them.
// Without a coordinator, it adds the members that the agents know.
Result<std::vector<NodeIdentity>> current_nodes(const ClusterFolder& folder);

// Errors: as find_cluster(), read_nodes() and choose_nodes().
Result<ChosenNodes> find_nodes(const ClusterChoice& choice, const std::vector<std::string>& names);

// Errors: also invalid, where a name is of another role than "kafka", "zookeeper" or "all" says.
Result<ChosenNodes> find_nodes_of(const ClusterChoice& choice,
                                  const std::vector<std::string>& names, const std::string& role);

// `bootstrap` as people give it to Kafka's tools; empty: not given. This machine, or one of the
// cluster's brokers, is right. Errors: invalid for others.
Result<void> check_bootstrap(const std::string& bootstrap, const ClusterChoice& choice);

// The newest one that an agent has. Its generation is 0 if no agent answers.
DesiredState newest_desired_state(const std::vector<NodeIdentity>& nodes,
                                  const agent_api::Agents& agents);

}  // namespace ballast::cli
