#include "coordinator/reconcile/cordons.hpp"

#include <algorithm>

#include "coordinator/operations/moves/move_survey.hpp"
#include "coordinator/plan/evidence.hpp"

namespace ballast::coordinator {

bool takes_cordon_changes(const ClusterView& view, const NodeView& broker) {
    return is_fresh(view, broker.heard) && broker.state == node_state::kServing;
}

std::optional<Action> cordons_to_set(const Operation& operation, const Operation& child,
                                     const StageMemory& memory, const Observed& seen) {
    constexpr std::chrono::seconds kAgain{5};
    const auto& brokers = operation.staged->goal.cordoned;
    const auto* const last = memory.outcome_of(kCordonBrokers);
    if (brokers.empty() || operation.state != OperationState::running || !child.moves.all ||
        child.moves.back || !missing_facts(seen.view).empty() ||
        (last != nullptr &&
         ((last->report && last->report->pending.empty()) || seen.now - last->last < kAgain)) ||
        MoveSurvey(child.moves, seen.view).count(MovePlace::waits) > 0) {
        return std::nullopt;
    }
    return Action{.name = kCordonBrokers, .nodes = brokers};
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
