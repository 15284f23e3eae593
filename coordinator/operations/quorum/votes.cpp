#include "coordinator/operations/quorum/votes.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "coordinator/operations/kinds.hpp"
#include "coordinator/plan/ensemble.hpp"
#include "coordinator/plan/evidence.hpp"

namespace ballast::coordinator {
namespace {

constexpr std::chrono::seconds kVoteOrderAgain{1};

bool votes_and_follows(const ClusterView& view, const NodeView& node) {
    const auto* const voter = find_voter(view, node.id);
    return voter != nullptr && voter->follows;
}

void look_at_vote(Operation& operation, OperationNode& node, QuorumState& quorum,
                  NodesInHand& nodes, const Situation& now, Step& step) {
    const bool adds = operation.work.kind == OperationKind::add_votes;
    const auto* const seen = find_node(now.view, node.name);
    if (seen == nullptr) {
        leave_out(operation, node, now.wall, "it is no longer part of the cluster");
        return;
    }
    const auto began = watch_of(nodes, node.name, now.now).moved;
    if (has_vote_changed(now.view, *seen, adds, began)) {
        node.turn = Turn::done;
        node.ended = now.wall;
        quorum.problem.clear();
        operation.tell(now.wall, node.name + (adds ? " is now a voter in the controller quorum"
                                                   : " is no longer a voter"));
        return;
    }
    const auto objection = vote_objection(now.view, *seen, adds);
    const auto& why = objection.empty() ? quorum.problem : objection;
    const auto words = fmt::format("the voter status of {} has not changed yet{}{}", node.name,
                                   why.empty() ? "" : ": ", why);
    if (now.now - began >= operation.progress_deadline) {
        give_up(operation, now.wall, kNoProgress, words);
    } else if (operation.state != OperationState::running && !objection.empty()) {
        node.turn = Turn::waiting;
    } else {
        step.waits.push_back({.code = "VOTE_CHANGES", .message = words, .node = node.name});
        if (objection.empty() && now.now - quorum.ordered >= kVoteOrderAgain) {
            quorum.ordered = now.now;
            step.orders.push_back(VoteOrder{.node = way_to_controller(now.view)->name,
                                            .controller = {seen->name, seen->id, seen->address},
                                            .adds = adds});
        }
    }
}

}  // namespace

std::string vote_objection(const ClusterView& view, const NodeView& node, bool adds) {
    if (!has_fresh_quorum(view) || way_to_controller(view) == nullptr) {
        return "the leader of the controller quorum is not responding";
    }
    if (adds) {
        return is_fresh(view, node.heard) && node.ready ? "" : "it is not serving";
    }
    const auto& voters = view.kafka.quorum.voters;
    if (voters.size() == 1) {
        return "it is the last voter";
    }
    const bool is_needed =
        votes_and_follows(view, node) && !std::ranges::all_of(voters, &QuorumView::Voter::follows);
    return is_needed ? "another voter is not caught up with the leader" : "";
}

bool has_vote_changed(const ClusterView& view, const NodeView& node, bool adds, SteadyTime since) {
    return has_fresh_quorum(view) && view.kafka.quorum.taken >= since &&
           (adds ? votes_and_follows(view, node) : find_voter(view, node.id) == nullptr);
}

RollPlan plan_votes(const ClusterView& view, const RollOptions& options) {
    const auto role = nodes_of(view, Role::controller).empty() ? Role::kafka : Role::controller;
    RollPlan plan;
    for (const auto& name : options.nodes) {
        const auto* const node = find_node(view, name);
        // Brokers vote beside dedicated controllers while the cluster leaves combined mode.
        const bool is_voting_broker =
            node != nullptr && node->role == Role::kafka && find_voter(view, node->id) != nullptr;
        if (node == nullptr || (node->role != role && !is_voting_broker) ||
            !has_controllers(view)) {
            plan.refused.push_back({.code = "NO_SUCH_NODE",
                                    .message = "there is no controller " + name,
                                    .node = name});
        } else {
            plan.batches.push_back({.nodes = {name}, .why = {}});
        }
    }
    if (plan.refused.empty() && !has_fresh_quorum(view)) {
        plan.refused.push_back({.code = "CONTROLLERS_SILENT",
                                .message = "no broker reports the voters of the controller quorum; "
                                           "brokers in ZooKeeper mode cannot report them",
                                .unknown = true});
    }
    plan.expected = 2 * kVoteOrderAgain * plan.batches.size();
    return plan;
}

// One that does not follow comes first: as long as it counts, the others are needed.
Batch next_vote(const Operation& operation, const ClusterView& view) {
    const auto next = std::ranges::min_element(operation.nodes, {}, [&](const OperationNode& node) {
        if (node.turn != Turn::waiting) {
            return 3;
        }
        // The leader comes last, so that there is only one election.
        const auto& seen = *find_node(view, node.name);
        return !votes_and_follows(view, seen) ? 0 : seen.id != view.kafka.quorum.leader ? 1 : 2;
    });
    return Batch{.nodes = {next->name}, .why = "voters are changed one at a time"};
}

bool follow_vote(Operation& operation, QuorumState& quorum, NodesInHand& nodes,
                 const Situation& now, Step& step) {
    step.phases.clear();
    for (auto& node : operation.nodes) {
        if (node.turn == Turn::in_hand) {
            look_at_vote(operation, node, quorum, nodes, now, step);
        }
        step.phases.push_back(node.turn == Turn::in_hand ? NodePhase::catching_up
                                                         : phase_of(node.turn));
    }
    return acts(operation.state) &&
           std::ranges::count(operation.nodes, Turn::in_hand, &OperationNode::turn) == 0;
}

}  // namespace ballast::coordinator
