#include "coordinator/reconcile/cordons.hpp"

#include <algorithm>

#include "coordinator/plan/evidence.hpp"

namespace ballast::coordinator {

bool takes_cordon_changes(const ClusterView& view, const NodeView& broker) {
    return is_fresh(view, broker.heard) && broker.state == "SERVING";
}

std::optional<Action> cordons_to_lift(const Operation& operation, const ClusterView& view) {
    if (!operation.staged ||
        (operation.state != OperationState::cancelling && !is_over(operation.state))) {
        return std::nullopt;
    }
    Action action{.name = kUncordonBrokers};
    for (const auto& name : operation.staged->goal.cordoned) {
        const auto* const broker = find_node(view, name);
        if (broker != nullptr && takes_cordon_changes(view, *broker)) {
            action.nodes.push_back(name);
        }
    }
    return action.nodes.empty() ? std::nullopt : std::optional(action);
}

void note_uncordoned(Operation& operation, const ActionReport& report) {
    std::erase_if(operation.staged->goal.cordoned, [&](const std::string& name) {
        return std::ranges::count(report.items, name) > 0;
    });
}

}  // namespace ballast::coordinator
