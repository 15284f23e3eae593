#include "coordinator/reconcile/member_stages.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>

#include "common/agent_api/symptoms.hpp"
#include "common/base/text.hpp"
#include "common/document/members.hpp"
#include "coordinator/model/recent_time.hpp"
#include "coordinator/operations/journal/pool_change.hpp"
#include "coordinator/operations/kinds.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/held_replicas.hpp"
#include "coordinator/plan/stops/settled.hpp"
#include "coordinator/reconcile/staged_kinds.hpp"

namespace ballast::coordinator {
namespace {

using Names = std::vector<std::string>;

// A node that is held or has exited for this long will not start without help.
constexpr std::chrono::seconds kStartFails{20};

// A migration adds and removes a whole role, which in Kubernetes the chart does.
bool controls_nodes(const StageInput& input) {
    const auto& instances = input.seen.instances;
    return input.operation.work.kind == OperationKind::scale ? instances.can_scale()
                                                             : instances.is_managed();
}

Names those_in(const std::set<std::string>& set, const Names& names) {
    Names found;
    std::ranges::copy_if(names, std::back_inserter(found),
                         [&](const std::string& name) { return set.contains(name); });
    return found;
}

bool has_goal_members(const StageInput& input) {
    const auto& present = input.seen.document;
    return ids_of(present, input.goal.role) ==
           ids_of(with_goal(present, input.goal), input.goal.role);
}

Decision store_members(const StageInput& input) {
    return perform(input, {.name = kSetMembers}, "storing the new list of nodes");
}

Decision start_nodes(const StageInput& input, const Names& names) {
    return perform(input, {.name = kEnsureNodes, .nodes = names}, "starting " + join(names, ", "));
}

Decision offer_configuration(const StageInput& input) {
    return perform(input, {.name = kOfferConfiguration},
                   "sending the cluster configuration to the agents");
}

// A kept volume has the configuration of its time, whose controller port may be closed by now. Its
// node can serve only after a start with the current one.
Decision update_returned_nodes(const StageInput& input) {
    const auto& view = input.seen.view;
    bool has_old_port = false;
    for (const auto& name : input.goal.joining) {
        const auto* const node = find_node(view, name);
        if (node == nullptr || !is_fresh(view, node->heard)) {
            return Decision::done();
        }
        const auto ports = node->symptoms ? node->symptoms->controller_ports : std::nullopt;
        has_old_port =
            has_old_port || (ports && ports->used != 0 &&
                             ports->used != input.seen.document.security.controller_port);
    }
    return has_old_port ? offer_configuration(input) : Decision::done();
}

bool had_time_to_start(const StageInput& input) {
    const auto* const started = input.memory.outcome_of(kEnsureNodes);
    return input.seen.now - (started == nullptr ? input.memory.began : started->last) >=
           kStartFails;
}

// Empty while the node may still start by itself.
std::string start_failure(const StageInput& input, const std::string& name) {
    const auto& seen = input.seen;
    const auto* const node = find_node(seen.view, name);
    if (node == nullptr || !is_fresh(seen.view, node->heard)) {
        return {};
    }
    if (node->intent == "stopped") {
        return "it was stopped on request";
    }
    const bool is_held = node->state == node_state::kHeld && node->code != "START_GUARD_BLIND" &&
                         !is_recent(node->since, seen.wall, kStartFails);
    return is_held ? fmt::format("{}: {}", node->code, node->reason) : "";
}

Decision await_serving(const StageInput& input) {
    const auto& view = input.seen.view;
    const auto& instances = input.seen.instances;
    Names missing;
    for (const auto& name : input.goal.joining) {
        if (all_serve(view, {name})) {
            continue;
        }
        missing.push_back(name);
        if (!had_time_to_start(input)) {
            continue;
        }
        // `ballast down` stops the nodes before it stops the coordinator.
        if (controls_nodes(input) && !instances.running.contains(name)) {
            return Decision::repeat(input.stage.name, name + " has stopped before it served");
        }
        if (const auto failure = start_failure(input, name); !failure.empty()) {
            return Decision::halt(kNodeFailed, fmt::format("{} did not start: {}", name, failure));
        }
    }
    if (missing.empty()) {
        return Decision::done();
    }
    if (instances.control != NodeControl::bundles) {
        auto decision =
            Decision::wait("NODES_START", "these nodes do not serve yet: " + join(missing, ", "));
        // A pod may wait for a new Kubernetes node or a volume for any length of time. The
        // deadline applies once its agent has responded.
        decision.is_patient = instances.control == NodeControl::chart &&
                              std::ranges::any_of(missing, [&](const std::string& name) {
                                  const auto* const node = find_node(view, name);
                                  return node == nullptr || !node->heard;
                              });
        return decision;
    }
    auto decision = Decision::wait(
        "BUNDLES_NOT_INSTALLED",
        fmt::format("run `ballast node install ARCHIVE` on the hosts of {} and of the coordinator",
                    join(missing, ", ")));
    decision.is_patient = true;
    return decision;
}

Decision finish_removal(const StageInput& input) {
    const auto& leaving = input.goal.leaving;
    if (auto stored = store_members(input); !stored.is_done()) {
        return stored;
    }
    if (auto removed = perform(input, {.name = kRemoveNodes, .nodes = leaving},
                               "removing " + join(leaving, ", "));
        !removed.is_done()) {
        return removed;
    }
    if (std::ranges::any_of(leaving, [&](const std::string& name) {
            return find_node(input.seen.view, name) != nullptr;
        })) {
        return Decision::wait("STAGE_RUNS", "the coordinator is loading the new list of nodes");
    }
    if (auto offered = offer_configuration(input); !offered.is_done()) {
        return offered;
    }
    if (input.seen.instances.control == NodeControl::chart) {
        return Decision::done(
            fmt::format("removed {}; the volume claims are kept", join(leaving, ", ")));
    }
    return Decision::done(
        fmt::format("removed {}; the data {}", join(leaving, ", "),
                    input.goal.purge ? "was deleted" : "is in `removed` in the cluster directory"));
}

Decision finish_cancelled_removal(const StageInput& input) {
    auto removed = finish_removal(input);
    if (removed.is_done() && input.goal.role == Role::zookeeper && input.goal.replicas > 0) {
        if (auto announced = announce_ensemble(input); !announced.is_done()) {
            return announced;
        }
    }
    return removed;
}

// A node that is still shutting down counts as running, so its stop has to finish first.
Decision restart_leaving_nodes(const StageInput& input) {
    if (input.operation.staged->find(kStopStage)->attempts == 0) {
        return Decision::done();
    }
    if (input.stage.name == kStopStage) {
        if (auto stopped = stop_leaving_nodes(input); !stopped.is_done()) {
            return stopped;
        }
    }
    return start_nodes(input, input.goal.leaving);
}

}  // namespace

document::Document with_goal(const document::Document& present, const Goal& goal) {
    if (goal.role == Role::controller && goal.replicas > 0 && is_combined(present)) {
        auto splitting = with_replicas(present, goal.role, goal.replicas);
        splitting.controllers.split = document::kSplitVoting;
        return splitting;
    }
    if (goal.pools) {
        return with_pools(present, goal, PoolPhase::after);
    }
    auto gaps = goal.leaving;
    if (goal.role == Role::kafka && !goal.joining.empty()) {  // New brokers may have skipped IDs.
        const auto members = ids_of(present, Role::kafka);
        const auto highest = parse_integer(split(goal.joining.back(), '-').back()).value_or(0);
        for (int id = members.empty() ? 0 : members.back() + 1; id < highest; ++id) {
            if (auto name = fmt::format("kafka-{}", id);
                std::ranges::count(goal.joining, name) == 0) {
                gaps.push_back(std::move(name));
            }
        }
    }
    return with_replicas(present, goal.role, goal.replicas, gaps);
}

document::Document with_stage_members(const document::Document& present, const Staged& staged) {
    return staged.goal.pools && staged.current() == staged.stages.data()
               ? with_pools(present, staged.goal, PoolPhase::both)
               : with_goal(present, staged.goal);
}

Decision add_joining_nodes(const StageInput& input) {
    const auto& joining = input.goal.joining;
    if (joining.empty()) {
        return Decision::skip();
    }
    if (controls_nodes(input)) {
        if (auto stored = store_members(input); !stored.is_done()) {
            return stored;
        }
        if (auto started = start_nodes(input, joining); !started.is_done()) {
            return started;
        }
    }
    if (auto offered = update_returned_nodes(input); !offered.is_done()) {
        return offered;
    }
    if (auto serving = await_serving(input); !serving.is_done()) {
        return serving;
    }
    if (auto confirmed = perform(input, {.name = kConfirmStarted, .nodes = joining},
                                 "recording that the new nodes have started");
        !confirmed.is_done()) {
        return confirmed;
    }
    if (auto offered = offer_configuration(input); !offered.is_done()) {
        return offered;
    }
    return Decision::done("the new nodes are serving: " + join(joining, ", "));
}

Decision stop_leaving_nodes(const StageInput& input) {
    if (!controls_nodes(input)) {
        return Decision::skip();
    }
    return perform(input, {.name = kStopNodes, .nodes = input.goal.leaving},
                   "stopping " + join(input.goal.leaving, ", "));
}

Decision verify_brokers_empty(const StageInput& input) {
    const auto& seen = input.seen;
    if (!controls_nodes(input)) {
        return Decision::skip();
    }
    if (const auto running = those_in(seen.instances.running, input.goal.leaving);
        !running.empty()) {
        return Decision::repeat(kStopStage, running.front() + " was started again");
    }
    if (!missing_facts(seen.view).empty() || seen.view.kafka.taken < input.memory.began) {
        return Decision::wait("STAGE_RUNS", "reading Kafka's metadata");
    }
    for (const auto& name : input.goal.leaving) {
        const auto* const node = find_node(seen.view, name);
        if (node == nullptr) {
            continue;
        }
        if (is_registered(seen.view.kafka, node->id)) {
            return Decision::wait("STAGE_RUNS", "Kafka still lists " + name + " as a live broker");
        }
        if (const auto held = replicas_on(seen.view.kafka.partitions, node->id); held.count > 0) {
            return Decision::repeat(
                kDrainStage,
                fmt::format("{} received replicas of {} after it was drained", name, words(held)));
        }
    }
    return Decision::done();
}

Decision remove_leaving_nodes(const StageInput& input) {
    const auto names = join(input.goal.leaving, ", ");
    if (input.seen.instances.control == NodeControl::chart && !controls_nodes(input)) {
        return Decision::skip("the Helm chart removes these nodes: " + names);
    }
    if (input.seen.instances.control == NodeControl::bundles) {
        auto offered = offer_configuration(input);
        return offered.is_done() ? Decision::skip("host bundles remove these nodes: " + names)
                                 : offered;
    }
    // A topic can get a replica on a fenced broker until the moment that it is unregistered.
    if (input.goal.role == Role::kafka && !has_goal_members(input)) {
        if (auto empty = verify_brokers_empty(input); !empty.is_done()) {
            return empty;
        }
    }
    return finish_removal(input);
}

Decision announce_ensemble(const StageInput& input) {
    return perform(input, {.name = kAnnounceEnsemble},
                   "sending the list of ZooKeeper servers to the agents");
}

Decision cancel_member_change(const StageInput& input) {
    const auto& goal = input.goal;
    const bool is_managed = controls_nodes(input);
    const std::string_view again = "repeat the request to finish the change";
    if (!goal.leaving.empty() && has_goal_members(input)) {
        return is_managed ? finish_cancelled_removal(input) : Decision::done();
    }
    if (!goal.leaving.empty()) {
        auto started = is_managed ? restart_leaving_nodes(input) : Decision::done();
        return started.is_done() ? Decision::done(fmt::format("no node was removed; {}", again))
                                 : started;
    }
    if (goal.joining.empty()) {
        return Decision::done(std::string(again));
    }
    if (!has_goal_members(input)) {
        return Decision::done("no node was added");
    }
    if (is_managed && input.stage.name == input.operation.staged->stages.front().name) {
        if (auto stored = store_members(input); !stored.is_done()) {
            return stored;
        }
        if (auto started = start_nodes(input, goal.joining); !started.is_done()) {
            return started;
        }
    }
    return Decision::done(fmt::format("the new nodes remain in the cluster ({}); {}",
                                      join(goal.joining, ", "),
                                      goal.pools || (goal.configures && goal.role == Role::kafka)
                                          ? "`ballast rebalance` moves replicas to them"
                                          : again));
}

Decision change_votes(const StageInput& input, OperationKind kind, std::vector<std::string> nodes) {
    constexpr std::chrono::minutes kCopiesMetadata{5};
    OperationRequest request;
    request.work.kind = kind;
    request.work.options = {.nodes = std::move(nodes), .max_parallel = 1};
    request.progress_deadline = kCopiesMetadata;
    return run_child(input, std::move(request));
}

}  // namespace ballast::coordinator
