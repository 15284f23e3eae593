// The Service that leads to any broker in Kubernetes. Clients need it in their bootstrap servers,
// because a move to another pool replaces the names of all pods.
#pragma once

#include <algorithm>
#include <string>
#include <vector>

#include "common/cluster/node_identity.hpp"

namespace ballast {

// Returns ",HOST:PORT" to continue a list of bootstrap servers, or nothing outside Kubernetes.
inline std::string and_bootstrap_service(const std::vector<NodeIdentity>& nodes, int port) {
    const auto broker = std::ranges::find(nodes, Role::kafka, &NodeIdentity::role);
    if (broker == nodes.end()) {
        return {};
    }
    // A pod's address is POD.NAME-kafka.NAMESPACE.svc.DOMAIN.
    const auto headless = broker->cluster + "-kafka";
    const auto domain = broker->address.substr(broker->address.find('.') + 1);
    return domain.starts_with(headless + ".") && domain.contains(".svc.")
               ? "," + headless + "-bootstrap" + domain.substr(headless.size()) + ":" +
                     std::to_string(port)
               : "";
}

}  // namespace ballast
