#include "coordinator/operations/turns.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "coordinator/operations/clients/client_check.hpp"
#include "coordinator/operations/restarts/next_document.hpp"
#include "coordinator/operations/restarts/repair_starts.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/health/failing_nodes.hpp"

namespace ballast::coordinator {
namespace {

void leave_out_the_gone(Operation& operation, const Situation& now) {
    for (auto& node : operation.nodes) {
        if (node.turn == Turn::waiting && find_node(now.view, node.name) == nullptr) {
            leave_out(operation, node, now.wall, "it is no longer part of the cluster");
        }
    }
}

}  // namespace

void take_in_hand(const Turns& turns, const Batch& batch, Operation& operation,
                  Attention& attention, const Situation& now) {
    std::vector<std::string> names;
    for (auto& node : operation.nodes) {
        if (std::ranges::find(batch.nodes, node.name) == batch.nodes.end()) {
            continue;
        }
        const auto& seen = *find_node(now.view, node.name);
        if (turns.ends_jvm && seen.incarnation.empty() &&
            !(turns.starts_failing_nodes && awaits_start(now.view, seen))) {
            leave_out(operation, node, now.wall,
                      fmt::format("its JVM is not running ({})", seen.state));
            continue;
        }
        node.turn = Turn::in_hand;
        // With the epoch: after a lost journal operations are numbered from 1 again.
        const int step = operation.work.document.step;
        node.command_id =
            fmt::format("{}{}-{}-{}.{}", operation.id, step == 1 ? "" : fmt::format(".{}", step),
                        node.name, ++node.tries, now.epoch);
        node.incarnation = seen.incarnation;
        node.began = now.wall;
        attention.nodes[node.name] = {.moved = now.now};
        names.push_back(node.name);
    }
    if (!names.empty()) {
        operation.tell(now.wall,
                       fmt::format("{} {}: {}", fmt::join(names, ", "),
                                   names.size() == 1 ? turns.one : turns.many, batch.why));
    }
}

namespace {

void begin_batch(const Turns& turns, Operation& operation, Attention& attention,
                 const Situation& now, Step& step) {
    // A new agent takes nothing from the cluster, so it need not wait for earlier orders.
    if (now.now < attention.quiet_from && operation.work.kind != OperationKind::agent_upgrade) {
        step.waits.push_back(
            {.code = "ORDERS_UNDER_WAY",
             .message = "the coordinator has just started, for example because nodes were added, "
                        "and waits up to 15 s for commands sent before that to expire"});
    } else if (const auto batch = turns.choose(operation, attention, now, step)) {
        take_in_hand(turns, *batch, operation, attention, now);
    }
}

// Whoever does not hear it runs by its own until the next document comes.
void offer_to_all(const Operation& operation, Attention& attention, const Situation& now,
                  Step& step) {
    constexpr std::chrono::seconds kOfferedAgain{10};
    const auto& document = operation.work.document;
    if (attention.offered && now.now - *attention.offered < kOfferedAgain) {
        return;
    }
    attention.offered = now.now;
    if (document.revision.empty()) {
        return;
    }
    // A node that already runs this revision may still have an earlier offer for its next start.
    for (const auto& node : now.view.nodes) {
        step.orders.push_back({.kind = OrderKind::offer,
                               .node = node.name,
                               .command_id = {},
                               .incarnation = {},
                               .reason = {},
                               .partitions = {},
                               .document = document.text});
    }
}

}  // namespace

void take_turns(const Turns& turns, Operation& operation, Attention& attention,
                const Situation& now, Step& step) {
    if (turns.ends_jvm && turns.starts_failing_nodes && now.now >= attention.quiet_from) {
        take_in_hand(turns, nodes_to_start(operation, now.view), operation, attention, now);
    }
    if (!turns.follow(operation, attention, now, step)) {
        return;
    }
    leave_out_the_gone(operation, now);
    const bool had_turns = std::ranges::find(operation.nodes, Turn::waiting,
                                             &OperationNode::turn) == operation.nodes.end();
    if (had_turns && turns.ends_jvm && operation.work.kind != OperationKind::migrate &&
        (waits_for_restarted_node(operation, now, step) ||
         waits_for_clients(operation, attention, now, step))) {
        apply(operation, OperationEvent::idle, now.wall, {});
        return;
    }
    if (had_turns && operation.moves.later > 0) {
        step.waits.push_back({.code = "NEXT_ROUND", .message = "the next round is being planned"});
        apply(operation, OperationEvent::idle, now.wall, {});
        return;
    }
    if (had_turns) {
        offer_to_all(operation, attention, now, step);
    }
    if (had_turns && operation.work.document.later.empty()) {
        apply(operation, OperationEvent::complete, now.wall, {});
    } else if (had_turns) {
        begin_next_document(operation, now, step);
        apply(operation, OperationEvent::idle, now.wall, {});
    } else if (!apply(operation, OperationEvent::idle, now.wall, {})) {
        attention.offered.reset();
        begin_batch(turns, operation, attention, now, step);
    }
    if (acts(operation.state)) {
        turns.follow(operation, attention, now, step);
    }
}

}  // namespace ballast::coordinator
