#include "coordinator/plan/changes/birth.hpp"

#include "coordinator/model/bootstrap_rule.hpp"

namespace ballast::coordinator {

Result<bool> judge_birth(const ClusterView& view, Role role) {
    std::vector<QuorumWitness> witnesses;
    witnesses.reserve(view.nodes.size());
    for (const auto& node : view.nodes) {
        // Hosts are installed one by one. Brokers refuse a second ensemble by its cluster ID and
        // delete nothing, so ZooKeeper need not wait for a broker's host.
        if (role == Role::zookeeper && node.role == Role::kafka && !node.born &&
            !node.silence.empty() && view.own.deployment != Deployment::kubernetes) {
            continue;
        }
        witnesses.push_back({.name = node.name,
                             .role = node.role,
                             .has_served = node.born,
                             .is_current = node.heard && view.now - *node.heard <= view.fresh,
                             .uses_only_zookeeper = node.metadata_from == MetadataFrom::zookeeper});
    }
    return may_bootstrap(role, witnesses);
}

}  // namespace ballast::coordinator
