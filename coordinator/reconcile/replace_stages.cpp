// Brings back a broker or a controller that lost its disks.
#include "coordinator/reconcile/replace_stages.hpp"

#include <fmt/format.h>

#include <utility>

#include "common/base/text.hpp"
#include "coordinator/operations/quorum/votes.hpp"
#include "coordinator/plan/ensemble.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/reconcile/member_stages.hpp"
#include "coordinator/reconcile/staged_kinds.hpp"

namespace ballast::coordinator {
namespace {

constexpr std::string_view kGiveUpStage = "give-up";
constexpr std::string_view kLeaveStage = "leave-voters";

// As perform(), but the code of a halt says what kind of error caused it.
Decision perform_replacement(const StageInput& input, std::string_view action, std::string doing) {
    auto decision = perform(input, {.name = action, .nodes = input.goal.nodes}, std::move(doing));
    if (decision.verb == Decision::Verb::halt) {
        const auto kind = input.memory.outcome_of(action)->report.error().kind;
        if (kind == ErrorKind::refused) {
            decision.code = kReplaceRefused;
        } else if (kind == ErrorKind::unreachable || kind == ErrorKind::timed_out) {
            decision.code = kReplaceUnreachable;
        }
    }
    return decision;
}

Decision give_up_lost_partitions(const StageInput& input) {
    auto decision = perform_replacement(input, kGiveUpPartitions, "giving up the lost records");
    return decision.is_done() && !decision.items.empty()
               ? Decision::halt(kLossNotAccepted, decision.items.front())
               : decision;
}

Decision elect_abandoned_partitions(const StageInput& input) {
    return perform_replacement(input, kElectAbandoned, "electing the empty replicas");
}

// A reassignment may take days and stops no node. No child can run beside it, so the stage sends
// the request itself.
Decision change_vote_beside_moves(const StageInput& input, bool adds) {
    const auto& view = input.seen.view;
    const auto& name = input.goal.nodes.front();
    const auto* const node = find_node(view, name);
    if (node == nullptr) {
        return Decision::fail("NO_SUCH_NODE", name + " is no longer part of the cluster");
    }
    if (has_vote_changed(view, *node, adds, input.memory.began)) {
        return Decision::done(name + (adds ? " is a voter again" : " is no longer a voter"));
    }
    const auto doing = "changing the voter status of " + name;
    if (const auto objection = vote_objection(view, *node, adds); !objection.empty()) {
        return Decision::wait("VOTE_CHANGES", doing + ": " + objection);
    }
    return perform(input, {.name = adds ? kAddOwnVote : kRemoveOwnVote}, doing);
}

// The operation in the way may be halted, or may itself wait for this vote, so waiting for it might
// never end. Only another change of the voters is sure to end soon.
template <OperationKind kind>
Decision change_own_vote(const StageInput& input) {
    const auto* const other = input.seen.book.worker();
    if (input.child == nullptr && other != nullptr && other->moves.all) {
        return change_vote_beside_moves(input, kind == OperationKind::add_votes);
    }
    if (input.child == nullptr && other != nullptr &&
        (other->work.kind != OperationKind::add_votes || !acts(other->state))) {
        return Decision::fail(
            "OPERATION_ACTIVE",
            fmt::format("{0} {3} while {1} is {2}; let that "
                        "operation finish or run `ballast operations cancel {1}`, then run "
                        "`ballast node replace {0}` again",
                        join(input.goal.nodes, ", "), other->id, to_lower(to_string(other->state)),
                        kind == OperationKind::add_votes
                            ? "is serving, but it cannot become a voter"
                            : "cannot leave the voters"));
    }
    return change_votes(input, kind, input.goal.nodes);
}

// A voter with an empty log would give its vote to a candidate that lacks committed records.
Decision set_metadata_aside(const StageInput& input) {
    const auto& view = input.seen.view;
    const auto* const node = find_node(view, input.goal.nodes.front());
    if (node == nullptr || !can_copy_metadata(view, input.goal.step == kReplaceVoterMetadata)) {
        return Decision::wait("CONTROLLERS_SILENT", "the controller quorum has no known leader");
    }
    if (find_voter(view, node->id) != nullptr) {
        return Decision::wait("VOTE_CHANGES", node->name + " is still a voter");
    }
    return perform_replacement(input, kSetMetadataAside, "setting the metadata log aside");
}

}  // namespace

// The command is sent once, because each one resets the node's restart limit.
Decision start_replaced_broker(const StageInput& input) {
    const auto name = join(input.goal.nodes, ", ");
    auto decision = perform_replacement(input, kStartNewBroker, "starting " + name);
    if (decision.is_done()) {
        decision = perform_replacement(input, kAwaitBroker, "starting " + name);
    }
    return decision.is_done() ? Decision::done(name + " is serving") : decision;
}

bool can_copy_metadata(const ClusterView& view, bool is_voter) {
    return has_fresh_quorum(view) || (!is_voter && leading_controller(view) != nullptr);
}

std::vector<Stage> replace_stages(const Goal& goal) {
    std::vector<Stage> stages;
    const bool loses_records = !goal.accepted_loss.empty();
    if (loses_records) {
        stages.push_back({kGiveUpStage, "give up the lost records", give_up_lost_partitions});
    }
    if (goal.step == kReplaceVoterMetadata) {
        stages.push_back({kLeaveStage, "remove the controller from the voters",
                          change_own_vote<OperationKind::remove_votes>});
    }
    if (goal.step == kReplaceMetadata || goal.step == kReplaceVoterMetadata) {
        stages.push_back({"set-aside", "set the metadata log aside", set_metadata_aside});
    }
    if (goal.step != kReplaceVote) {
        stages.push_back({"start",
                          goal.role == Role::kafka ? "start the broker" : "start the controller",
                          start_replaced_broker});
    }
    // KRaft may unfence the broker before it knows the new directory of a replica, and then does
    // not elect even a partition's only replica.
    if (loses_records) {
        stages.push_back({"elect", "elect leaders for the partitions that lost all replicas",
                          elect_abandoned_partitions});
    }
    if (goal.step != kReplaceBroker && goal.step != kReplaceMetadata) {
        stages.push_back({"vote", "make the controller a voter again",
                          change_own_vote<OperationKind::add_votes>});
    }
    return stages;
}

// A replacement stops no node, and an election cannot be undone.
Decision cancel_replace(const StageInput& input) {
    if (const auto* const left = input.operation.staged->find(kLeaveStage);
        left != nullptr && (!left->operation.empty() || left->attempts > 0)) {
        return Decision::done(fmt::format(
            "{0} may no longer be a voter; `ballast node replace {0}` completes its replacement",
            input.goal.nodes.front()));
    }
    const auto* const given_up = input.operation.staged->find(kGiveUpStage);
    return Decision::done(given_up != nullptr && given_up->attempts > 0
                              ? "any records that were already given up stay lost"
                              : "");
}

}  // namespace ballast::coordinator
