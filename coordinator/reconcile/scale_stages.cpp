// Changes the number of brokers, dedicated controllers or ZooKeeper servers.
#include <fmt/format.h>

#include <algorithm>

#include "common/base/text.hpp"
#include "common/document/members.hpp"
#include "common/document/migration.hpp"
#include "common/document/protocol_version.hpp"
#include "coordinator/operations/journal/incomplete.hpp"
#include "coordinator/operations/journal/pool_change.hpp"
#include "coordinator/plan/changes/migration.hpp"
#include "coordinator/plan/ensemble.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/placement/rack_coverage.hpp"
#include "coordinator/plan/stops/settled.hpp"
#include "coordinator/reconcile/cordons.hpp"
#include "coordinator/reconcile/member_stages.hpp"
#include "coordinator/reconcile/split_stages.hpp"
#include "coordinator/reconcile/staged_kinds.hpp"

namespace ballast::coordinator {
namespace {

// From this number of brokers on, the default replication factors no longer change.
constexpr int kFullReplication = 3;

OperationRequest reassignment(const Goal& goal) {
    OperationRequest request;
    request.work.kind = OperationKind::rebalance;
    request.rebalance.leave = goal.leaving;
    request.moves.limit = goal.throttle;
    return request;
}

// Kafka keeps the cordon of a removed broker for the next one with that ID.
Decision start_uncordoned(const StageInput& input) {
    auto added = add_joining_nodes(input);
    const auto& document = input.seen.document;
    if (!added.is_done() ||
        (input.goal.replicas == input.goal.replicas_before && !input.goal.pools) ||
        has_zookeeper(document) || document::is_older_minor(document.kafka.version, "4.3")) {
        return added;
    }
    auto lifted = perform(input, {.name = kUncordonBrokers, .nodes = input.goal.joining},
                          "removing the cordons of earlier brokers");
    return lifted.is_done() ? added : lifted;
}

// Kubernetes keeps the volume of a removed broker, and with it the configuration of that time.
Decision add_brokers(const StageInput& input) {
    OperationRequest update;
    update.work.kind = OperationKind::apply;
    if (input.child == nullptr) {
        auto added = start_uncordoned(input);
        if (!added.is_done() || input.seen.instances.control != NodeControl::chart) {
            return added;
        }
        auto found = perform(input, {.name = kFindReturnedBrokers},
                             "checking the configuration of the new brokers");
        if (!found.is_done() || found.items.empty()) {
            return found.is_done() ? added : found;
        }
        update.work.document.text = document::to_yaml(input.seen.document);
    }
    return run_child(input, std::move(update));
}

// Nobody watches a scaling of the chart or of its pools, so it outlasts a refusal that passes by
// itself, such as that for a broker that is restarting.
Decision fill_new_brokers(const StageInput& input) {
    constexpr std::chrono::minutes kUnattended{10};
    return input.operation.by == kByChart || input.goal.pools
               ? run_child(input, reassignment(input.goal), kUnattended)
               : run_child(input, reassignment(input.goal));
}

// The items of a skipped stage make the operation incomplete.
Decision leave_undone(const std::string& what) {
    return {.verb = Decision::Verb::skip, .message = what, .items = {what}};
}

Decision rebalance_onto_new_brokers(const StageInput& input) {
    const auto moved = fill_new_brokers(input);
    return moved.is_done() && input.child != nullptr && input.child->code == kIncomplete
               ? leave_undone(fmt::format("{} {}", input.child->id, input.child->message))
               : moved;
}

// Brokers that this operation has stopped may have the only replica of a new topic. One that does
// not come back is drained like any broker that is down.
Decision restart_stopped_brokers(const StageInput& input) {
    constexpr std::chrono::minutes kComesBack{2};
    const auto& leaving = input.goal.leaving;
    const auto& seen = input.seen;
    if (input.child != nullptr || !seen.instances.can_scale() ||
        input.operation.staged->find(kStopStage)->attempts == 0) {
        return Decision::done();
    }
    const auto doing = "starting " + join(leaving, ", ");
    if (auto started = perform(input, {.name = kEnsureNodes, .nodes = leaving}, doing);
        !started.is_done()) {
        return started;
    }
    return all_serve(seen.view, leaving) || seen.now - input.memory.began >= kComesBack
               ? Decision::done()
               : Decision::wait("NODES_START", doing);
}

Decision remove_cordons(const StageInput& input) {
    const auto& brokers = input.goal.cordoned;
    return brokers.empty() ? Decision::done()
                           : perform(input, {.name = kUncordonBrokers, .nodes = brokers},
                                     "removing the cordons");
}

// Kafka deletes a replica's files a moment after it has moved, and new partitions may arrive.
Decision drain_brokers(const StageInput& input) {
    constexpr std::chrono::seconds kDeleted{5};
    if (auto restarted = restart_stopped_brokers(input); !restarted.is_done()) {
        return restarted;
    }
    if (input.child == nullptr && input.stage.attempts > 1) {
        if (auto lifted = remove_cordons(input); !lifted.is_done()) {
            return lifted;
        }
    }
    if (auto moved =
            input.goal.pools ? fill_new_brokers(input) : run_child(input, reassignment(input.goal));
        !moved.is_done()) {
        return moved;
    }
    const auto* const held = input.memory.outcome_of(kFindHeldReplicas);
    if (held != nullptr && held->report && !held->report->pending.empty() &&
        held->last - held->first >= kDeleted) {
        return Decision::repeat(kDrainStage, held->report->pending);
    }
    if (auto empty = perform(input, {.name = kFindHeldReplicas, .nodes = input.goal.leaving},
                             "checking that the brokers are empty");
        !empty.is_done()) {
        return empty;
    }
    // Only a running broker can lose its cordon.
    if (auto lifted = remove_cordons(input); !lifted.is_done()) {
        return lifted;
    }
    const auto warning =
        emptied_racks_warning(input.seen.document, input.seen.view, input.goal.leaving);
    return Decision::done(warning.empty() ? "" : "warning: " + warning);
}

Decision unregister_controllers(const StageInput& input) {
    if (!input.seen.instances.can_scale()) {
        return Decision::skip();
    }
    const auto asked = perform(input, {.name = kUnregisterControllers, .nodes = input.goal.leaving},
                               "unregistering the controllers");
    return asked.is_done() && !asked.items.empty() ? leave_undone(join(asked.items, "; ")) : asked;
}

Decision unregister_brokers(const StageInput& input) {
    if (has_zookeeper(input.seen.document) || !input.seen.instances.can_scale()) {
        return Decision::skip();
    }
    // `ballast up` may have started them while the coordinator was down.
    if (auto empty = verify_brokers_empty(input); !empty.is_done()) {
        return empty;
    }
    return perform(input, {.name = kUnregisterBrokers, .nodes = input.goal.leaving},
                   "unregistering the brokers");
}

// Restarts the nodes that the action finds, one at a time.
Decision roll_found_nodes(const StageInput& input, std::string_view action,
                          std::chrono::seconds patience) {
    constexpr std::chrono::minutes kRestart{10};
    OperationRequest roll;
    if (input.child == nullptr) {
        auto found = perform(input, {.name = action}, "finding the nodes that need a restart");
        if (!found.is_done() || found.items.empty()) {
            return found.is_done() ? Decision::skip() : found;
        }
        roll.work.options = {.nodes = std::move(found.items), .max_parallel = 1};
        roll.progress_deadline = kRestart;
    }
    return run_child(input, std::move(roll), patience);
}

// A restart that would make a partition unavailable is left to the operator.
Decision skip_if_refused(const StageInput& input, const Decision& roll, const std::string& notice) {
    if (roll.verb != Decision::Verb::fail || input.child != nullptr) {
        return roll;
    }
    return {
        .verb = Decision::Verb::skip, .message = notice + ": " + roll.message, .items = {notice}};
}

Decision update_replication_defaults(const StageInput& input) {
    if (!input.goal.leaving.empty() && !input.seen.instances.can_scale()) {
        return Decision::skip();
    }
    return skip_if_refused(input,
                           roll_found_nodes(input, kFindOutdatedDefaults, std::chrono::seconds{0}),
                           "the nodes that have the old replication defaults were not restarted");
}

Decision restart_dependent_brokers(const StageInput& input) {
    return roll_found_nodes(input, kFindDependentBrokers, std::chrono::seconds{15});
}

// A broker that has lost the quorum's leader asks only its bootstrap servers for the new one, and
// it reads that list when it starts.
Decision update_bootstrap_servers(const StageInput& input) {
    for (const auto* const node : nodes_with_outdated_controllers(input.seen.view)) {
        if (input.child == nullptr && node->role == Role::kafka) {
            return Decision::wait("STAGE_RUNS", "sending the list of controllers to " + node->name);
        }
    }
    return skip_if_refused(input, restart_dependent_brokers(input),
                           "some brokers depend on the first controller until you run "
                           "`ballast roll --role kafka`, because their restart was refused");
}

Decision change_ensemble(const StageInput& input) {
    return perform(input, {.name = kChangeEnsemble}, "changing the ZooKeeper ensemble");
}

// An earlier attempt may have left any controller without a vote, also one that stays in a
// scale-in.
Decision add_missing_voters(const StageInput& input) {
    const auto& view = input.seen.view;
    if (input.child == nullptr && !has_fresh_quorum(view)) {
        return Decision::wait("STAGE_RUNS",
                              "no broker reports the voters of the controller quorum");
    }
    std::vector<std::string> missing;
    for (const auto* const node : nodes_of(view, Role::controller)) {
        const auto* const voter = find_voter(view, node->id);
        if ((voter == nullptr || voter->has_left) &&
            std::ranges::count(input.goal.leaving, node->name) == 0) {
            missing.push_back(node->name);
        }
    }
    return missing.empty() && input.child == nullptr
               ? Decision::skip()
               : change_votes(input, OperationKind::add_votes, std::move(missing));
}

Decision remove_leaving_voters(const StageInput& input) {
    return change_votes(input, OperationKind::remove_votes, input.goal.leaving);
}

// A refusal halts the operation, because nobody else would apply the rest of the file.
Decision apply_configuration(const StageInput& input) {
    const auto& rest = input.operation.rest;
    const auto wanted = document::read_accepted(rest.configuration, "");
    if (!wanted) {
        return Decision::halt("STAGE_FAILED", "the configuration in the journal cannot be read");
    }
    OperationRequest request{
        .work = {.kind = OperationKind::apply, .options = {.policy = input.goal.policy}},
        .consent = {.effects = rest.accepted},
        .is_file = true,
        .rest = {.has_declarations = rest.has_declarations}};
    auto next = with_members_of(input.seen.document, *wanted);
    next.kafka.racks = input.seen.document.kafka.racks;  // A new broker may have brought its rack.
    request.work.document.text = to_yaml(next);
    const auto applied = run_child(input, std::move(request), std::chrono::minutes{2});
    return applied.verb == Decision::Verb::fail && input.child == nullptr
               ? Decision::halt(
                     applied.code,
                     fmt::format("the other changes of the file are refused now: {}; resume "
                                 "this operation, or cancel it and apply the file again",
                                 applied.message))
               : applied;
}

constexpr Stage kAddNodes{"add", "start the new nodes", add_joining_nodes, true};
constexpr Stage kStopLeaving{kStopStage, "stop the nodes", stop_leaving_nodes, true};
constexpr Stage kRemoveLeaving{"remove", "remove the nodes", remove_leaving_nodes, true};
constexpr Stage kDefaults{"defaults", "apply the replication defaults for this number of brokers",
                          update_replication_defaults};
constexpr Stage kEnsemble{"ensemble", "change the ensemble, one server at a time", change_ensemble};
constexpr Stage kAnnounce{"announce", "tell the agents the new ensemble", announce_ensemble};
constexpr Stage kVoters{kVotersStage, "add the missing voters, one at a time", add_missing_voters};
constexpr Stage kBootstrap{"restart", "restart the brokers that know only one controller",
                           update_bootstrap_servers};
constexpr Stage kFewerVoters{"remove-voters", "remove the voters, one at a time",
                             remove_leaving_voters};
constexpr Stage kUnregister{"unregister", "unregister the controllers, where Kafka supports that",
                            unregister_controllers, true};

std::vector<Stage> broker_stages(const Goal& goal) {
    constexpr Stage kAddBrokers{kAddNodes.name, kAddNodes.summary, add_brokers, true};
    std::vector stages{kAddBrokers};
    if (!goal.leaving.empty()) {
        stages = {
            {kDrainStage,
             goal.cordoned.empty()
                 ? "reassign the replicas to the remaining brokers"
                 : "reassign the replicas to the remaining brokers, and cordon the leaving ones",
             drain_brokers},
            kStopLeaving,
            {"verify", "check again that the brokers are empty", verify_brokers_empty, true},
            {"unregister", "unregister the brokers", unregister_brokers, true},
            kRemoveLeaving};
    }
    if (moves_between_pools(goal)) {
        stages.insert(stages.begin(), kAddBrokers);
    }
    // A request that finishes an earlier scale-out does not know how many brokers there were.
    if (std::min(goal.replicas, goal.replicas_before) < kFullReplication ||
        goal.replicas == goal.replicas_before) {
        stages.push_back(kDefaults);
    }
    if (goal.leaving.empty() && goal.rebalance) {
        stages.push_back(
            {"rebalance", "move replicas to the new brokers", rebalance_onto_new_brokers});
    }
    return stages;
}

std::vector<Stage> member_stages(const Goal& goal) {
    const bool shrinks = !goal.leaving.empty();
    if (goal.role == Role::kafka) {
        return broker_stages(goal);
    }
    if (goal.step == kSplitStep) {
        return split_stages(kAddNodes, kVoters);
    }
    if (goal.role == Role::controller) {
        return shrinks
                   ? std::vector{kVoters, kFewerVoters, kStopLeaving, kUnregister, kRemoveLeaving}
                   : std::vector{kAddNodes, kVoters, kBootstrap};
    }
    if (shrinks) {
        return {kEnsemble, kStopLeaving, kRemoveLeaving, kAnnounce};
    }
    return {kAddNodes,
            kEnsemble,
            kAnnounce,
            {"restart", "restart the brokers whose zookeeper.connect lists only one server",
             restart_dependent_brokers}};
}

}  // namespace

// New settings may need the new nodes. Before a scale-in, they can still be taken back.
std::vector<Stage> scale_stages(const Goal& goal) {
    auto stages = member_stages(goal);
    if (goal.configures) {
        const auto place = !goal.leaving.empty()      ? stages.begin()
                           : goal.role == Role::kafka ? stages.begin() + 1
                                                      : stages.end();
        stages.insert(place, {"configure", "apply the other changes of the configuration",
                              apply_configuration});
    }
    return stages;
}

}  // namespace ballast::coordinator
