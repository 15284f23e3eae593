#include "coordinator/cli/up/facts.hpp"

#include <algorithm>

#include "common/agent_api/at_once.hpp"

namespace ballast::cli {

std::vector<NodeFacts> collect_facts(const ClusterFolder& folder,
                                     const std::vector<NodeIdentity>& nodes, Processes& processes,
                                     const agent_api::Agents& agents) {
    std::vector<NodeFacts> facts;
    std::vector<NodeIdentity> asked;
    for (const auto& node : nodes) {
        const auto node_folder = folder.node(node.name);
        auto& fact = facts.emplace_back();
        fact.name = node.name;
        fact.init = processes.find_init(node_folder);
        if (fact.init.state == InitFact::State::none) {
            fact.orphan = processes.find_jvm(node_folder);
        } else if (agents) {
            asked.push_back(node);
        }
    }
    auto reports = agent_api::ask_nodes(agents, asked);
    for (std::size_t i = 0; i < asked.size(); ++i) {
        if (reports[i]) {
            std::ranges::find(facts, asked[i].name, &NodeFacts::name)->report =
                *std::move(reports[i]);
        }
    }
    return facts;
}

}  // namespace ballast::cli
