#include "coordinator/reconcile/split_stages.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "common/base/collect.hpp"
#include "coordinator/plan/changes/migration.hpp"
#include "coordinator/plan/ensemble.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/stops/node_rule.hpp"
#include "coordinator/plan/stops/roll_plan.hpp"
#include "coordinator/reconcile/member_stages.hpp"

namespace ballast::coordinator {
namespace {

constexpr std::string_view kRemoveVotesStage = "remove-voters";

std::vector<std::string> brokers_with_votes(const ClusterView& view) {
    return to_vector_if(
        nodes_of(view, Role::kafka),
        [&](const auto* const broker) { return find_voter(view, broker->id) != nullptr; },
        [](const auto* const broker) { return broker->name; });
}

Decision await_voters() {
    return Decision::wait("STAGE_RUNS", "no broker reports the voters of the controller quorum");
}

// The running brokers are asked again afterwards, because a rolling restart can leave a node out.
Decision restart_until_none_is_found(const StageInput& input, std::string_view action) {
    const auto& view = input.seen.view;
    if (input.child != nullptr && input.child->state != OperationState::done) {
        return run_child(input, {});
    }
    if (!has_fresh_quorum(view)) {
        return await_voters();
    }
    if (const auto outdated = nodes_with_outdated_controllers(view); !outdated.empty()) {
        return Decision::wait("STAGE_RUNS",
                              "sending the list of controllers to " + outdated.front()->name);
    }
    auto found = perform(input, {.name = action}, "finding the brokers that need a restart");
    if (!found.is_done() || found.items.empty()) {
        return found;
    }
    if (input.child != nullptr) {
        return Decision::repeat(
            input.stage.name,
            found.items.front() + " still runs with its earlier controller settings");
    }
    constexpr std::chrono::minutes kRestart{10};
    constexpr std::chrono::minutes kSettles{2};
    OperationRequest roll;
    roll.work.options = {.nodes = std::move(found.items), .policy = input.goal.policy};
    roll.progress_deadline = kRestart;
    return run_child(input, std::move(roll), kSettles);
}

// An observer asks only its bootstrap servers for a new leader, and reads that list when it starts.
// Without this restart, no broker would find the quorum once the last of them has lost its vote.
Decision introduce_dedicated_controllers(const StageInput& input) {
    return restart_until_none_is_found(input, kFindUnawareBrokers);
}

Decision remove_broker_votes(const StageInput& input) {
    const auto& view = input.seen.view;
    if (input.child != nullptr) {
        return run_child(input, {});
    }
    if (!has_fresh_quorum(view)) {
        return await_voters();
    }
    for (const auto* const node : nodes_of(view, Role::controller)) {
        if (const auto* const voter = find_voter(view, node->id);
            voter == nullptr || voter->has_left) {
            return Decision::repeat(kVotersStage, node->name + " is no longer a voter");
        }
    }
    auto brokers = brokers_with_votes(view);
    return brokers.empty() ? Decision::skip()
                           : change_votes(input, OperationKind::remove_votes, std::move(brokers));
}

Decision drop_controller_role(const StageInput& input) {
    if (input.child == nullptr) {
        if (!has_fresh_quorum(input.seen.view)) {
            return await_voters();
        }
        // Kafka reports a removal before it is committed, and an election can undo it.
        if (const auto voting = brokers_with_votes(input.seen.view); !voting.empty()) {
            return Decision::repeat(kRemoveVotesStage, voting.front() + " is still a voter");
        }
        if (auto stored =
                perform(input, {.name = kEndBrokerVotes}, "storing the brokers' new role");
            !stored.is_done()) {
            return stored;
        }
    }
    return restart_until_none_is_found(input, kFindCombinedBrokers);
}

Decision finish_split(const StageInput& input) {
    for (const auto& [action, doing] :
         {std::pair{kUnregisterCombined, "removing the brokers' controller registrations"},
          std::pair{kEndSplit, "storing the cluster configuration"},
          std::pair{kOfferConfiguration, "sending the cluster configuration to the agents"}}) {
        if (auto step = perform(input, {.name = action}, doing); !step.is_done()) {
            return step;
        }
    }
    return Decision::done(
        "the dedicated controllers form the quorum, and no broker is a controller");
}

}  // namespace

std::vector<const NodeView*> first_brokers(const ClusterView& view) {
    constexpr int kMostCombined = 3;
    auto brokers = nodes_of(view, Role::kafka);
    std::erase_if(brokers, [](const NodeView* node) { return node->id >= kMostCombined; });
    return brokers;
}

Result<void> check_split_downtime(const Goal& goal, const ClusterView& view) {
    const auto plan = plan_roll(view, with_consent({.role = RollRole::kafka}));
    // The only voter can be spared once three more have joined it.
    auto reason = goal.replicas == 1 && brokers_with_votes(view).size() == 1
                      ? std::string("a quorum of two has no majority while one voter restarts")
                      : "";
    const auto cost = std::ranges::find_if(plan.costs, is_excusable, &Blocker::code);
    if (cost != plan.costs.end()) {
        reason = cost->message;
    }
    if (goal.policy.allow_unavailable || reason.empty()) {
        return {};
    }
    return fail(ErrorKind::refused,
                fmt::format("leaving combined mode restarts every broker, but {}; to accept the "
                            "downtime, run `ballast scale controllers {} --allow-unavailable`",
                            reason, goal.replicas),
                "NOT_SAFE");
}

Result<void> check_split_may_begin(const Goal& goal, const ClusterView& view,
                                   const Instances& instances) {
    if (!instances.can_scale()) {
        return fail(ErrorKind::refused,
                    "the cluster can leave combined mode only after every host has joined the "
                    "coordinator; `ballast hosts` shows what is missing");
    }
    if (const auto blockers = plan_roll(view, with_consent({})).refused; !blockers.empty()) {
        return fail(ErrorKind::refused,
                    "leaving combined mode restarts every broker, but " + blockers.front().message,
                    std::ranges::any_of(blockers, &Blocker::unknown) ? "NOT_KNOWN" : "NOT_SAFE");
    }
    return check_split_downtime(goal, view);
}

std::vector<Stage> split_stages(const Stage& add, const Stage& voters) {
    return {
        add,
        voters,
        {"introduce", "restart the brokers with the addresses of the new controllers",
         introduce_dedicated_controllers},
        {kRemoveVotesStage, "remove the brokers from the voters, one at a time",
         remove_broker_votes},
        {"drop-role", "restart those brokers without the controller role", drop_controller_role},
        {"unregister", "remove their controller registrations", finish_split}};
}

}  // namespace ballast::coordinator
