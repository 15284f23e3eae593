#include "coordinator/upkeep/new_brokers.hpp"

#include "coordinator/plan/evidence.hpp"
#include "coordinator/upkeep/former_brokers.hpp"

namespace ballast::coordinator {

std::vector<std::string> awaited_new_brokers(const ClusterView& view, SteadyTime::duration waited) {
    std::vector<std::string> names;
    if (waited >= std::chrono::minutes{2}) {
        return names;
    }
    for (const auto* const broker : nodes_of(view, Role::kafka)) {
        if (!is_registered(view.kafka, broker->id) &&
            replicas_on(view.kafka.partitions, broker->id).count == 0) {
            names.push_back(broker->name);
        }
    }
    return names;
}

}  // namespace ballast::coordinator
