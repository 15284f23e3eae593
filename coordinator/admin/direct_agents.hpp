// The brokers of a cluster without agents, as AskedBrokers needs them.
#pragma once

#include "coordinator/admin/asked_brokers.hpp"
#include "coordinator/direct/direct_cluster.hpp"

namespace ballast::coordinator {

inline std::vector<BrokerAgent> direct_agents(const std::shared_ptr<DirectCluster>& cluster) {
    std::vector<BrokerAgent> agents;
    for (const auto& [id, broker] : cluster->brokers()) {
        agents.push_back(
            {.name = broker_name(id), .id = id, .api = std::make_unique<DirectAgent>(cluster, id)});
    }
    return agents;
}

}  // namespace ballast::coordinator
