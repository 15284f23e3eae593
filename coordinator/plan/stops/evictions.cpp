#include "coordinator/plan/stops/evictions.hpp"

#include <algorithm>

#include "coordinator/plan/ensemble.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/health/lost_majority.hpp"
#include "coordinator/plan/stops/node_rule.hpp"

namespace ballast::coordinator {
namespace {

bool may_evict(const ClusterView& view, const NodeView& node) {
    return may_stop(view, {&node.name, 1}, kEvictionPolicy).answer == Answer::yes;
}

// One pass over the partitions, because asking may_stop() for each broker takes one each.
bool spares_any_replica(const ClusterView& view) {
    const auto& table = view.kafka.partitions;
    const auto alive = weigh(view).alive;
    const MinIsr min_isr(view.kafka);
    BrokerSet stopped(table.brokers().size());
    for (std::size_t place = 0; place < table.partitions(); ++place) {
        const auto partition = table.at(place);
        for (const auto broker : partition.replicas) {
            stopped[broker] = true;
            const auto harm = harm_to(partition, min_isr, stopped, alive, 0);
            stopped[broker] = false;
            if (!harm.empty() && !is_excusable(harm)) {
                return false;
            }
        }
    }
    return true;
}

}  // namespace

int eviction_budget(const ClusterView& view, Role role) {
    const auto nodes = nodes_of(view, role);
    auto down = nodes;
    std::erase_if(down,
                  [&](const NodeView* node) { return is_fresh(view, node->heard) && node->ready; });
    if (nodes.empty() || down.size() > 1) {
        return 0;
    }
    if (!down.empty()) {
        // A node that is starting would open the budget as soon as it is ready, before it is in
        // sync.
        const auto& node = *down.front();
        return (node.state == node_state::kHeld || node.intent == "stopped") &&
                       may_evict(view, node)
                   ? 1
                   : 0;
    }
    const auto can_go = [&](const NodeView* node) {
        const bool has_own_rules =
            role != Role::kafka || node == nodes.front() || find_voter(view, node->id) != nullptr;
        return has_own_rules ? may_evict(view, *node)
                             : node_blockers(view, *node).empty() &&
                                   remote_index_blockers(view, *node).empty();
    };
    return std::ranges::all_of(nodes, can_go) && (role != Role::kafka || spares_any_replica(view))
               ? 1
               : 0;
}

const NodeView* vote_to_restore(const ClusterView& view) {
    if (!has_controllers(view) || !has_fresh_quorum(view) || !view.kafka.quorum.leader) {
        return nullptr;
    }
    const auto& voters = view.kafka.quorum.voters;
    const auto following =
        static_cast<std::size_t>(std::ranges::count(voters, true, &QuorumView::Voter::follows));
    for (const auto& node : view.nodes) {
        const auto* const voter =
            node.role == Role::zookeeper ? nullptr : find_voter(view, node.id);
        const bool lacks_vote = voter == nullptr ? should_vote(view, node) : voter->has_left;
        const auto others = voters.size() - (voter == nullptr ? 0 : 1);
        if (lacks_vote && is_fresh(view, node.heard) && node.ready && following == others &&
            following * 2 > voters.size()) {
            return &node;
        }
    }
    return nullptr;
}

}  // namespace ballast::coordinator
