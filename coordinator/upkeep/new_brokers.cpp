#include "coordinator/upkeep/new_brokers.hpp"

#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/health/stray_rules.hpp"

namespace ballast::coordinator {

std::vector<std::string> awaited_new_brokers(const ClusterView& view, SteadyTime::duration waited) {
    std::vector<std::string> names;
    if (waited >= std::chrono::minutes{2}) {
        return names;
    }
    for (const auto* const broker : nodes_of(view, Role::kafka)) {
        if (!is_registered(view.kafka, broker->id) && !holds_replicas(view, *broker)) {
            names.push_back(broker->name);
        }
    }
    return names;
}

}  // namespace ballast::coordinator
