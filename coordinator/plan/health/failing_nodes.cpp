#include "coordinator/plan/health/failing_nodes.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "common/agent_api/symptoms.hpp"
#include "coordinator/model/recent_time.hpp"
#include "coordinator/plan/evidence.hpp"

namespace ballast::coordinator {

bool is_failing(const ClusterView& view, const NodeView& node) {
    // A node whose journal is damaged may have been stopped on purpose.
    return is_fresh(view, node.heard) && node.code != "JOURNAL_DAMAGED" &&
           node.intent != "stopped" && !node.on_hold && node.state != node_state::kServing &&
           node.state != node_state::kDraining && node.state != node_state::kStopped;
}

bool awaits_start(const ClusterView& view, const NodeView& node) {
    return is_failing(view, node) && node.incarnation.empty();
}

bool is_crashing(const ClusterView& view, const NodeView& node) {
    constexpr std::chrono::minutes kRecently{10};
    return awaits_start(view, node) ||
           (node.crashed && is_recent(*node.crashed, view.wall, kRecently));
}

bool is_in_crash_loop(const NodeView& node) {
    return node.state == node_state::kHeld && node.code == "CRASH_LOOP";
}

bool has_crashing_broker(const ClusterView& view) {
    return std::ranges::any_of(view.nodes, [&](const NodeView& node) {
        return node.role == Role::kafka && is_crashing(view, node);
    });
}

std::string state_in_words(const NodeView& node) {
    return fmt::format("{}{}{}: {}", node.state, node.code.empty() ? "" : " ", node.code,
                       node.reason);
}

RollPlan plan_apply(const ClusterView& view, const RollOptions& options) {
    constexpr std::chrono::seconds kOneRestart{20};
    auto changing = options;
    changing.policy.has_new_configuration = true;
    auto plan = plan_roll(view, changing);
    Batch failing;
    Batch others;
    bool is_repair = false;
    for (const auto& name : options.nodes) {
        if (const auto* const node = find_node(view, name)) {
            (is_failing(view, *node) ? failing : others).nodes.push_back(name);
            // Between two crashes a node may serve, while its replicas are still out of sync.
            // One that only waits, for example for a lost quorum, would never get its turn.
            is_repair =
                is_repair || is_crashing(view, *node) || (node->crashed && is_failing(view, *node));
        }
    }
    // The change may be what lets a broker reach that index. Such a broker restarts first.
    is_repair = is_repair || (!plan.refused.empty() &&
                              std::ranges::all_of(plan.refused, [](const Blocker& blocker) {
                                  return blocker.code == agent_api::kRemoteIndexLoading;
                              }));
    // A missing consent to the downtime has nothing to do with a crash.
    if (!is_repair ||
        (failing.nodes.empty() && plan_roll(view, with_consent(changing)).refused.empty())) {
        return plan;
    }
    return {.batches = {std::move(failing), std::move(others)},
            .costs = std::move(plan.costs),
            .expected = kOneRestart * options.nodes.size()};
}

}  // namespace ballast::coordinator
