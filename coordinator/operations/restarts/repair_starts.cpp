#include "coordinator/operations/restarts/repair_starts.hpp"

#include <fmt/format.h>

#include "coordinator/operations/kinds.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/health/failing_nodes.hpp"

namespace ballast::coordinator {

Batch nodes_to_start(const Operation& operation, const ClusterView& view) {
    Batch batch{.why = "nodes that are down go first"};
    for (const auto& node : operation.nodes) {
        const auto* const seen = node.turn == Turn::waiting ? find_node(view, node.name) : nullptr;
        if (operation.state == OperationState::running && seen != nullptr &&
            awaits_start(view, *seen)) {
            batch.nodes.push_back(node.name);
        }
    }
    return batch;
}

agent_api::DynamicSettings cluster_wide(const BrokerSettings& settings) {
    agent_api::DynamicSettings changes;
    for (const auto& [name, value] : settings) {
        changes.push_back({"", name, value});
    }
    return changes;
}

RestartOrder restart_order(const Operation& operation, const OperationNode& node) {
    const auto& document = operation.work.document;
    RestartOrder order{
        .node = node.name,
        .command_id = node.command_id,
        .incarnation = node.incarnation,
        .reason = operation.id + (operation.reason.empty() ? "" : ": " + operation.reason),
        .policy = operation.work.options.policy,
        .document = document.text};
    if (document.rollout.is_repair && node.role == Role::kafka) {
        order.dynamic = cluster_wide(document.settings);
    }
    return order;
}

std::string start_failing_node(RestartOrder order, const NodeView& seen, NodeInHand& watch,
                               const Situation& now, Step& step) {
    // A start can be blocked for a moment, until the other nodes answer.
    constexpr std::chrono::seconds kHeldAgain{20};
    if (!watch.refusal.empty()) {
        return watch.refusal;
    }
    const bool is_held = seen.state == node_state::kHeld && watch.taken;
    watch.held_since = is_held ? std::optional(watch.held_since.value_or(now.now)) : std::nullopt;
    if (watch.held_since && now.now - *watch.held_since >= kHeldAgain) {
        return "it is " + state_in_words(seen);
    }
    // If the platform has replaced the pod instead, its new agent still needs the command.
    const std::chrono::seconds pause{watch.taken ? 5 : 0};
    if ((!watch.taken || is_held || seen.state == node_state::kBackoff) &&
        (!watch.sent || now.now - *watch.sent > pause)) {
        watch.sent = now.now;
        order.incarnation.clear();  // The agent refuses it if a JVM has started meanwhile.
        if (watch.taken && !seen.document_refused.empty()) {
            order.document.clear();
        }
        step.orders.push_back(std::move(order));
    }
    step.waits.push_back({.code = "STARTING",
                          .message = fmt::format("{} is {}", seen.name, state_in_words(seen)),
                          .node = seen.name});
    return {};
}

// What made it fail, such as a new setting, may be waiting for the others too.
bool waits_for_restarted_node(Operation& operation, const Situation& now, Step& step) {
    for (const auto& node : operation.nodes) {
        const auto* const seen = find_node(now.view, node.name);
        if (node.turn != Turn::done || !node.note.empty() || seen == nullptr ||
            !is_fresh(now.view, seen->heard) || seen->state == node_state::kServing ||
            seen->intent == "stopped") {
            continue;
        }
        const auto words =
            node.name + " was serving after this operation restarted it, but is now ";
        if (is_in_crash_loop(*seen) ||
            (seen->state == node_state::kHeld && !seen->on_hold && seen->crashed &&
             operation.work.kind == OperationKind::apply)) {
            give_up(operation, now.wall, kNodeFailed, words + state_in_words(*seen));
        }
        step.waits = {{.code = "RESTARTED_NODE_DOWN",
                       .message = words + seen->state +
                                  "; no other node is stopped until it is serving again",
                       .node = node.name}};
        return true;
    }
    return false;
}

}  // namespace ballast::coordinator
