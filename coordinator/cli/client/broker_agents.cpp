#include "coordinator/cli/client/broker_agents.hpp"

#include "coordinator/admin/agents.hpp"
#include "coordinator/cli/client/chosen_nodes.hpp"

namespace ballast::cli {

Result<std::vector<BrokerAgent>> broker_agents(const ClusterChoice& choice) {
    TRY(const auto chosen, find_nodes(choice, {}));
    TRY(const auto agent_of, agents_of(chosen.folder));
    std::vector<BrokerAgent> agents;
    for (const auto& node : chosen.nodes) {
        if (node.role == Role::kafka) {
            agents.push_back(
                {.name = node.name, .id = node.id, .api = agent_of(node), .port = {node.address}});
        }
    }
    return agents;
}

}  // namespace ballast::cli
