#include "coordinator/admin/admin_cluster.hpp"

namespace ballast {

std::vector<BrokerAgent> broker_agents(const AdminCluster& cluster) {
    std::vector<BrokerAgent> agents;
    for (const auto& node : cluster.nodes) {
        if (node.role == Role::kafka) {
            agents.push_back({.name = node.name,
                              .id = node.id,
                              .api = cluster.agents(node),
                              .port = {node.address}});
        }
    }
    return agents;
}

Result<FileLock> lock_state(const ClusterFolder& folder) {
    return FileLock::wait(folder.state_lock());
}

}  // namespace ballast
