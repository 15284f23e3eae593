// An attached cluster of three brokers and three dedicated controllers, of which controller-100
// leads.
#pragma once

#include "tests/unit/plan/clusters.hpp"

namespace ballast::coordinator::test {

inline ClusterView attached_cluster(const std::string& version, std::int16_t level = 21) {
    auto view = quorum_of(3, 3, {{"orders", 2, {{{0, 1, 2}, {0, 1, 2}}}}}, true);
    view.agentless = std::make_shared<Agentless>(
        Agentless{.allows_changes = true, .features = {{"metadata.version", level}}});
    for (auto& one : view.nodes) {
        one.version = version;
    }
    return view;
}

}  // namespace ballast::coordinator::test
