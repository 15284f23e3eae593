#include "coordinator/cli/changed_identities.hpp"

#include "coordinator/cli/cluster/exit_codes.hpp"
#include "coordinator/cli/cluster/program_folder.hpp"
#include "coordinator/cli/errors.hpp"

namespace ballast::cli {

std::vector<ZooKeeperPeer> zookeeper_peers(const std::vector<NodeIdentity>& nodes) {
    std::vector<ZooKeeperPeer> peers;
    for (const auto& node : nodes) {
        if (node.role == Role::zookeeper) {
            peers.push_back({.id = node.id, .address = node.address});
        }
    }
    return peers;
}

int change_identities(const ClusterFolder& folder, const std::vector<NodeIdentity>& nodes,
                      const std::function<void(NodeIdentity&)>& change, const ClusterChoice& choice,
                      Terminal& terminal) {
    const auto agent = sibling_program("ballast-agent");
    if (!agent) {
        return report_error(terminal, agent.error());
    }
    AgentUpgradeOptions anew{.nodes = {}, .binary = *agent, .timeout = std::chrono::minutes{1}};
    for (const auto& node : nodes) {
        auto changed = node;
        change(changed);
        if (to_json(changed) == to_json(node)) {
            continue;
        }
        if (const auto written = write_node(folder, changed); !written) {
            return report_error(terminal, written.error());
        }
        anew.nodes.push_back(node.name);
    }
    return anew.nodes.empty() ? kExitDone : run_agent_upgrade(anew, choice, terminal);
}

}  // namespace ballast::cli
