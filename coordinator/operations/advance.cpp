#include "coordinator/operations/advance.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include "coordinator/operations/clients/client_check.hpp"
#include "coordinator/operations/kinds.hpp"
#include "coordinator/operations/leaders/replica_orders.hpp"
#include "coordinator/operations/moves/moving_on_disks.hpp"
#include "coordinator/operations/moves/moving_replicas.hpp"
#include "coordinator/operations/quorum/migrating.hpp"
#include "coordinator/operations/quorum/votes.hpp"
#include "coordinator/operations/restarts/new_agents.hpp"
#include "coordinator/operations/restarts/next_document.hpp"
#include "coordinator/operations/restarts/next_restarts.hpp"
#include "coordinator/operations/restarts/nodes_in_hand.hpp"
#include "coordinator/operations/restarts/repair_starts.hpp"
#include "coordinator/operations/restarts/restart_parts.hpp"
#include "coordinator/operations/settings/new_settings.hpp"
#include "coordinator/operations/turns.hpp"
#include "coordinator/plan/evidence.hpp"

namespace ballast::coordinator {
namespace {

RestartParts restart_parts(RuntimeState& state) {
    return {.restarts = state.restarts,
            .leaders = state.leaders,
            .canaries = state.canaries,
            .clients = state.clients,
            .quiet_from = state.claims.quiet_from};
}

SettingsParts settings_parts(RuntimeState& state) {
    return {.settings = state.settings, .nodes = state.restarts.nodes, .clients = state.clients};
}

MoveParts move_parts(RuntimeState& state) {
    return {.moving = state.moving,
            .leaders = state.leaders,
            .clients_may_wait = state.canaries.clients_may_wait,
            .last_progress = state.progress.last};
}

// Returns the nodes that are next, by fresh facts. Without any, `step` says what it waits for.
std::optional<Batch> choose_batch(Procedure procedure, Operation& operation, RuntimeState& state,
                                  const Situation& now, Step& step) {
    switch (procedure) {
        case Procedure::restarts:
            return next_restarts(operation, restart_parts(state), now, step);
        case Procedure::agents:
            return next_agent(operation);
        case Procedure::settings:
            return awaits_usual_traffic(operation, state.clients, now, step)
                       ? std::nullopt
                       : next_settings(operation, settings_parts(state), now);
        case Procedure::migration:
            return next_in_migration(operation, state.quorum, restart_parts(state), now, step);
        case Procedure::votes:
            return next_vote(operation, now.view);
        case Procedure::moves:
        case Procedure::disk_moves:
            return next_moves(operation, state.moving);
        case Procedure::none:
            break;
    }
    return std::nullopt;
}

// Checks each node of the current batch, and adds the due orders and the waits to `step`. Returns
// true if the batch has finished.
bool follow_batch(Procedure procedure, Operation& operation, RuntimeState& state,
                  const Situation& now, Step& step) {
    switch (procedure) {
        case Procedure::restarts:
            return follow_nodes_in_hand(operation, restart_parts(state), now, step);
        case Procedure::agents:
            return follow_new_agent(operation, state.restarts.nodes, now, step);
        case Procedure::settings:
            return follow_new_settings(operation, settings_parts(state), now, step);
        case Procedure::migration:
            return follow_migration(operation, state.quorum, restart_parts(state), now, step);
        case Procedure::votes:
            return follow_vote(operation, state.quorum, state.restarts.nodes, now, step);
        case Procedure::moves:
            return follow_moves(operation, move_parts(state), now, step);
        case Procedure::disk_moves:
            return follow_moves_on_disks(operation, state.moving, state.progress.last, now, step);
        case Procedure::none:
            break;
    }
    return false;
}

void leave_out_the_gone(Operation& operation, const Situation& now) {
    for (auto& node : operation.nodes) {
        if (node.turn == Turn::waiting && find_node(now.view, node.name) == nullptr) {
            leave_out(operation, node, now.wall, "it is no longer part of the cluster");
        }
    }
}

void begin_batch(const Turns& turns, Operation& operation, RuntimeState& state,
                 const Situation& now, Step& step) {
    // A new agent takes nothing from the cluster, so it need not wait for earlier orders.
    if (now.now < state.claims.quiet_from && operation.work.kind != OperationKind::agent_upgrade) {
        step.waits.push_back(
            {.code = "ORDERS_UNDER_WAY",
             .message = "the coordinator has just started, for example because nodes were added, "
                        "and waits up to 15 s for commands sent before that to expire"});
    } else if (const auto batch = choose_batch(turns.procedure, operation, state, now, step)) {
        take_in_hand(turns, *batch, operation, state.restarts.nodes, now);
    }
}

// Whoever does not hear it runs by its own until the next document comes.
void offer_to_all(const Operation& operation, RestartState& restarts, const Situation& now,
                  Step& step) {
    constexpr std::chrono::seconds kOfferedAgain{10};
    const auto& document = operation.work.document;
    if (restarts.offered && now.now - *restarts.offered < kOfferedAgain) {
        return;
    }
    restarts.offered = now.now;
    if (document.revision.empty()) {
        return;
    }
    // A node that already runs this revision may still have an earlier offer for its next start.
    for (const auto& node : now.view.nodes) {
        step.orders.push_back(OfferOrder{.node = node.name, .document = document.text});
    }
}

void take_turns(const Turns& turns, Operation& operation, RuntimeState& state, const Situation& now,
                Step& step) {
    if (turns.ends_jvm && turns.starts_failing_nodes && now.now >= state.claims.quiet_from) {
        take_in_hand(turns, nodes_to_start(operation, now.view), operation, state.restarts.nodes,
                     now);
    }
    if (!follow_batch(turns.procedure, operation, state, now, step)) {
        return;
    }
    leave_out_the_gone(operation, now);
    const bool had_turns = std::ranges::find(operation.nodes, Turn::waiting,
                                             &OperationNode::turn) == operation.nodes.end();
    if (had_turns && turns.ends_jvm && operation.work.kind != OperationKind::migrate &&
        (waits_for_restarted_node(operation, now, step) ||
         waits_for_clients(operation, restart_parts(state), false, now, step))) {
        apply(operation, OperationEvent::idle, now.wall, {});
        return;
    }
    if (had_turns && operation.moves.later > 0) {
        step.waits.push_back({.code = "NEXT_ROUND", .message = "the next round is being planned"});
        apply(operation, OperationEvent::idle, now.wall, {});
        return;
    }
    if (had_turns) {
        offer_to_all(operation, state.restarts, now, step);
    }
    if (had_turns && operation.work.document.later.empty()) {
        apply(operation, OperationEvent::complete, now.wall, {});
    } else if (had_turns) {
        begin_next_document(operation, now, step);
        apply(operation, OperationEvent::idle, now.wall, {});
    } else if (!apply(operation, OperationEvent::idle, now.wall, {})) {
        state.restarts.offered.reset();
        begin_batch(turns, operation, state, now, step);
    }
    if (acts(operation.state)) {
        follow_batch(turns.procedure, operation, state, now, step);
    }
}

}  // namespace

Step advance(Operation& operation, RuntimeState& state, const Situation& situation) {
    Step step;
    if (acts(operation.state)) {
        const auto& turns = row_of(operation.work.kind).turns;
        if (turns.is_felt()) {
            note_waits(operation, situation.view);
        }
        if (!state.progress.operation.empty() && state.progress.operation != operation.id) {
            state.moving = {};  // this operation began before the runner had rested
            state.leaders.elections = 0;

            state.canaries.ordered = {};
        }
        observe_clients(operation, state.clients, situation);
        note_stage(operation, state.progress, situation.now);
        claim_agents(state.claims, situation, step);
        if (step.waits.empty()) {
            if (auto restore =
                    restore_replica_orders(operation, state.leaders.reorders, situation)) {
                step.orders.emplace_back(*std::move(restore));
            }
            take_turns(turns, operation, state, situation, step);
        }
        watch_progress(operation, state.progress, state.restarts.nodes, state.moving, situation,
                       step);
        if (const bool judges = is_judged(operation, situation.view);
            (turns.is_felt() || judges) && !step.fenced) {
            keep_canaries(state.canaries, judges, situation, step);
        }
    }
    for (std::size_t i = step.phases.size(); i < operation.nodes.size(); ++i) {
        step.phases.push_back(phase_of(operation.nodes[i].turn));
    }
    return step;
}

}  // namespace ballast::coordinator
