#include "coordinator/cli/client/broker_agents.hpp"

#include "coordinator/admin/admin_cluster.hpp"
#include "coordinator/admin/agents.hpp"
#include "coordinator/cli/client/chosen_nodes.hpp"

namespace ballast::cli {

Result<std::vector<BrokerAgent>> broker_agents(const ClusterChoice& choice) {
    TRY(auto chosen, find_nodes(choice, {}));
    AdminCluster cluster;
    cluster.nodes = std::move(chosen.nodes);
    TRY(cluster.agents, agents_of(chosen.folder));
    return ballast::broker_agents(cluster);
}

}  // namespace ballast::cli
