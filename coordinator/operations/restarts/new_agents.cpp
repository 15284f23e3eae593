#include "coordinator/operations/restarts/new_agents.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "common/base/units.hpp"
#include "coordinator/operations/kinds.hpp"
#include "coordinator/plan/evidence.hpp"

namespace ballast::coordinator {
namespace {

// At each step: asked again, an agent tells what became of the first order.
void order(const Operation& operation, const OperationNode& node, NodeInHand& watch,
           const Situation& now, Step& step) {
    watch.sent = now.now;
    step.orders.push_back(AgentUpgradeOrder{
        .node = node.name,
        .command_id = node.command_id,

        .reason = operation.id + (operation.reason.empty() ? "" : ": " + operation.reason),

        .agent = operation.work.agent});
}

// Its report is younger than the order of which the agent says that it has ended.
void finish(Operation& operation, OperationNode& node, const NodeInHand& watch,
            const NodeView& seen, const Situation& now) {
    if (!watch.refusal.empty()) {
        // An agent that cannot use the binary stays. After a rollback, it is another process.
        const bool has_rolled_back = watch.taken && seen.agent_pid != watch.agent_pid;
        give_up(operation, now.wall, has_rolled_back ? kNodeFailed : kNodeRefused,
                fmt::format("the agent of {} was not upgraded: {}", node.name, watch.refusal));
        return;
    }
    if (const auto why = why_jvm_was_lost(node.incarnation, seen.incarnation, seen.intent);
        !why.empty()) {
        give_up(operation, now.wall, kNodeFailed,
                fmt::format("the agent of {} was upgraded, but {}", node.name, why));
        return;
    }
    node.turn = Turn::done;
    node.ended = now.wall;
    const auto took = std::chrono::duration<double>(now.wall - node.began.value_or(now.wall));
    operation.tell(
        now.wall, fmt::format("the agent of {} was upgraded in {:.1f} s", node.name, took.count()));
}

void look(Operation& operation, OperationNode& node, NodesInHand& nodes, const Situation& now,
          Step& step) {
    auto& watch = watch_of(nodes, node.name, now.now);
    const auto* const seen = find_node(now.view, node.name);
    if (seen == nullptr) {
        leave_out(operation, node, now.wall, "it is no longer part of the cluster");
        return;
    }
    if (!watch.sent) {
        watch.agent_pid = seen->agent_pid;
    }
    const bool has_ended = watch.obeyed || !watch.refusal.empty();
    if (has_ended && (!watch.taken || (seen->heard && *seen->heard > *watch.sent))) {
        finish(operation, node, watch, *seen, now);
        return;
    }
    if (now.now - watch.moved >= operation.progress_deadline) {
        give_up(operation, now.wall, watch.taken ? kNoProgress : kNodeSilent,
                fmt::format("the agent of {} did not come back within {}{}", node.name,
                            format_duration(operation.progress_deadline),
                            seen->silence.empty() ? "" : ": " + seen->silence));
        return;
    }
    step.waits.push_back({.code = "AGENT_STARTS",
                          .message = fmt::format("the agent of {} is being replaced", node.name),
                          .node = node.name});
    if (!has_ended) {
        order(operation, node, watch, now, step);
    }
}

}  // namespace

std::string why_jvm_was_lost(const std::string& before, const std::string& now,
                             std::string_view intent) {
    return before.empty() || now == before || intent == "stopped"
               ? ""
               : fmt::format("its JVM did not keep running: it was {} and is now {}", before,
                             now.empty() ? "gone" : now);
}

Batch next_agent(const Operation& operation) {
    const auto next = std::ranges::find(operation.nodes, Turn::waiting, &OperationNode::turn);
    return Batch{.nodes = {next->name}, .why = "its JVM keeps running"};
}

bool follow_new_agent(Operation& operation, NodesInHand& nodes, const Situation& now, Step& step) {
    step.phases.clear();
    for (auto& node : operation.nodes) {
        if (node.turn == Turn::in_hand) {
            look(operation, node, nodes, now, step);
        }
        step.phases.push_back(node.turn == Turn::in_hand ? NodePhase::starting
                                                         : phase_of(node.turn));
    }
    return acts(operation.state) &&
           std::ranges::find(operation.nodes, Turn::in_hand, &OperationNode::turn) ==
               operation.nodes.end();
}

}  // namespace ballast::coordinator
