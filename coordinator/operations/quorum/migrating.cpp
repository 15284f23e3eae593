#include "coordinator/operations/quorum/migrating.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "coordinator/operations/kinds.hpp"
#include "coordinator/operations/restarts/next_restarts.hpp"
#include "coordinator/operations/restarts/nodes_in_hand.hpp"
#include "coordinator/plan/changes/migration.hpp"
#include "coordinator/plan/evidence.hpp"

namespace ballast::coordinator {
namespace {

constexpr std::chrono::seconds kMigrationOrderAgain{1};

bool is_due(QuorumState& quorum, const Situation& now) {
    if (now.now - quorum.ordered < kMigrationOrderAgain) {
        return false;
    }
    quorum.ordered = now.now;
    return true;
}

std::vector<OperationNode*> ending_controllers(Operation& operation, Turn turn) {
    std::vector<OperationNode*> nodes;
    for (auto& node : operation.nodes) {
        if (operation.work.document.phase == document::kReverted.name &&
            node.role == Role::controller && node.turn == turn) {
            nodes.push_back(&node);
        }
    }
    return nodes;
}

// By the word of its ballast-init: silence is no proof.
bool has_ended(const ClusterView& view, const NodeView& controller) {
    return is_fresh(view, controller.heard) && controller.intent == "stopped" &&
           controller.incarnation.empty();
}

void end_controllers(Operation& operation, QuorumState& quorum, const Situation& now, Step& step) {
    const bool orders = is_due(quorum, now);
    const auto problem = quorum.problem.empty() ? "" : ": " + quorum.problem;
    HandBackOrder hand_back;
    for (const auto* const node : nodes_of(now.view, Role::controller)) {
        hand_back.controllers.push_back({node->name, node->id, node->address});
        if (has_ended(now.view, *node)) {
            continue;
        }
        step.waits.push_back(
            {.code = "STOPPING",
             .message = fmt::format("{} is not confirmed to have stopped{}", node->name, problem),
             .node = node->name});
        if (orders && node->intent != "stopped") {
            // A new id each time: one that a person's start has overtaken would count as done.
            step.orders.push_back(StopOrder{
                .node = node->name,
                .command_id =
                    fmt::format("{}-{}-{}.{}", operation.id, node->name,
                                now.now.time_since_epoch() / kMigrationOrderAgain, now.epoch),
                .reason = operation.id + ": the migration was reverted; this node needs an empty "
                                         "volume before another migration"});
        }
    }
    if (!step.waits.empty()) {
        return;
    }
    step.waits.push_back(
        {.code = "HANDING_BACK",
         .message = "ZooKeeper is taking over from the KRaft controllers" + problem});
    for (const auto* const server : nodes_of(now.view, Role::zookeeper)) {
        if (orders && server->ready && is_fresh(now.view, server->heard)) {
            hand_back.node = server->name;
            step.orders.push_back(hand_back);
            return;
        }
    }
}

// Nobody elects leaders meanwhile, so neither a pause nor a cancel comes in between.
bool follow_hand_back(Operation& operation, QuorumState& quorum, const Situation& now, Step& step) {
    const auto in_hand = ending_controllers(operation, Turn::in_hand);
    if (in_hand.empty()) {
        return true;
    }
    if (!quorum.is_handed_back) {
        end_controllers(operation, quorum, now, step);
        return false;
    }
    for (auto* const node : in_hand) {
        node->turn = Turn::done;
        node->ended = now.wall;
    }
    quorum = {};
    operation.tell(
        now.wall,
        "the KRaft controllers have stopped permanently; a broker takes over as controller");
    return true;
}

// Nodes that an earlier operation has brought there.
void pass_over_arrived(Operation& operation, const document::MigrationPhase& phase,
                       const Situation& now) {
    if (!ending_controllers(operation, Turn::waiting).empty()) {
        return;
    }
    for (auto& node : operation.nodes) {
        const auto* const seen = find_node(now.view, node.name);
        if (node.turn == Turn::waiting && seen != nullptr && is_fresh(now.view, seen->heard) &&
            seen->ready && runs_in_phase(*seen, phase)) {
            leave_out(operation, node, now.wall, "it needs no restart");
        }
    }
}

// A broker that does not come up in one phase is the reason to go back to the one before.
void offer_to_those_down(const Operation& operation, QuorumState& quorum, const Situation& now,
                         Step& step) {
    const auto& document = operation.work.document;
    if (document.reached != document.text || !is_due(quorum, now)) {
        return;
    }
    for (const auto* const node : nodes_of(now.view, Role::kafka)) {
        if (is_fresh(now.view, node->heard) && !node->ready &&
            node->config_revision != document.revision) {
            step.orders.push_back(OfferOrder{.node = node->name, .document = document.text});
        }
    }
}

}  // namespace

std::optional<Batch> next_in_migration(Operation& operation, QuorumState& quorum,
                                       const RestartParts& parts, const Situation& now,
                                       Step& step) {
    auto& document = operation.work.document;
    if (const auto controllers = ending_controllers(operation, Turn::waiting);
        !controllers.empty()) {
        step.waits = zookeeper_cannot_take_over(now.view);
        if (step.waits.empty()) {
            for (auto* const node : controllers) {
                node->turn = Turn::in_hand;
                node->began = now.wall;
            }
            document.reached = document.text;
            operation.tell(now.wall, "stopping the KRaft controllers");
        }
        return std::nullopt;
    }
    offer_to_those_down(operation, quorum, now, step);
    if (document.phase == document::kCopying.name) {
        step.waits = controllers_not_known(now.view);
    } else if (document.phase == document::kMoved.name) {
        step.waits = metadata_not_copied(now.view);
    }
    return step.waits.empty() ? next_restarts(operation, parts, now, step) : std::nullopt;
}

bool follow_migration(Operation& operation, QuorumState& quorum, const RestartParts& parts,
                      const Situation& now, Step& step) {
    const auto* const phase = document::find_phase(operation.work.document.phase);
    if (phase == nullptr) {
        give_up(operation, now.wall, kDocumentRefused,
                "this version of the coordinator does not know the migration phase");
        return false;
    }
    if (!follow_hand_back(operation, quorum, now, step)) {
        return false;
    }
    pass_over_arrived(operation, *phase, now);
    return follow_nodes_in_hand(operation, parts, now, step);
}

}  // namespace ballast::coordinator
