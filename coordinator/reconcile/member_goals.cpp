#include "coordinator/reconcile/member_goals.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "common/base/plural.hpp"
#include "common/base/text.hpp"
#include "common/document/members.hpp"
#include "common/document/migration.hpp"
#include "common/document/pools.hpp"
#include "coordinator/operations/journal/pool_change.hpp"
#include "coordinator/operations/leaders/replica_orders.hpp"
#include "coordinator/plan/changes/migration.hpp"
#include "coordinator/plan/ensemble.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/health/lost_majority.hpp"
#include "coordinator/plan/held_replicas.hpp"
#include "coordinator/reconcile/member_stages.hpp"
#include "coordinator/reconcile/split_stages.hpp"

namespace ballast::coordinator {
namespace {

Result<void> check_quorum_may_scale(Role role, const document::Document& present) {
    if (is_migrating(present)) {
        return fail(ErrorKind::refused,
                    "cannot scale ZooKeeper or the controllers during a migration to KRaft; run "
                    "`ballast migrate finalize` or `ballast migrate revert` first");
    }
    if (replicas_of(present, role) > 0 || (role == Role::controller && is_combined(present))) {
        return {};
    }
    return fail(ErrorKind::refused,
                role == Role::zookeeper
                    ? "cannot scale ZooKeeper: this cluster runs in KRaft mode"
                    : "cannot scale the controllers: this cluster uses ZooKeeper; "
                      "`ballast migrate kraft` migrates it to KRaft");
}

Result<void> check_named_nodes(const std::vector<std::string>& named, const Goal& goal) {
    if (!goal.leaving.empty() && !goal.joining.empty()) {
        return fail(ErrorKind::refused,
                    fmt::format("--remove names too many nodes: {} of the current {} must remain",
                                goal.replicas, goal.replicas_before));
    }
    for (const auto& name : named) {
        if (std::ranges::count(goal.leaving, name) == 0) {
            return fail(
                ErrorKind::refused,
                goal.role == Role::kafka
                    ? "--remove: there is no broker " + name
                    : fmt::format("cannot remove {}: only the nodes with the highest IDs "
                                  "can be removed (in this case: {})",
                                  name, goal.leaving.empty() ? "none" : join(goal.leaving, ", ")));
        }
    }
    return {};
}

Result<void> check_voters_stay(const Goal& goal, const document::Document& present,
                               const ClusterView& view) {
    if (goal.role != Role::kafka || goal.leaving.empty() || has_zookeeper(present) ||
        present.controllers.replicas > 0) {
        return {};
    }
    if (view.kafka.quorum.voters.empty()) {
        return fail(ErrorKind::refused, "no broker reports the voters of the controller quorum",
                    "NOT_KNOWN");
    }
    for (const auto& name : goal.leaving) {
        const auto* const node = find_node(view, name);
        if (node != nullptr && find_voter(view, node->id) != nullptr) {
            return fail(
                ErrorKind::refused,
                fmt::format(
                    "cannot remove {}: it is one of the {} KRaft controllers in combined mode; "
                    "first move to dedicated controllers with `ballast scale controllers 3`",
                    name, view.kafka.quorum.voters.size()));
        }
        if (node != nullptr && should_vote(view, *node)) {
            return fail(ErrorKind::refused,
                        fmt::format("cannot remove {0}: it is a KRaft controller in combined mode "
                                    "that has lost its vote; run `ballast node replace {0}`",
                                    name));
        }
    }
    return {};
}

// Controllers can be removed during a split, for example those for which there is no room.
Result<void> plan_split(Goal& goal, const document::Document& present, const ClusterView& view,
                        const Instances& instances) {
    const bool of_controllers = goal.role == Role::controller;
    const bool removes_combined = std::ranges::any_of(
        first_brokers(view),
        [&](const NodeView* node) { return std::ranges::count(goal.leaving, node->name) != 0; });
    if (is_splitting(present) && (removes_combined || (of_controllers && !goal.joining.empty()))) {
        return fail(ErrorKind::refused,
                    fmt::format("the move to dedicated controllers is not finished; run `ballast "
                                "scale controllers {}` first",
                                present.controllers.replicas));
    }
    if (of_controllers && goal.leaving.empty() && (is_combined(present) || is_splitting(present))) {
        goal.step = kSplitStep;
        return is_combined(present) ? check_split_may_begin(goal, view, instances)
                                    : check_split_downtime(goal, view);
    }
    return {};
}

// An earlier scale-out has left them without replicas. An empty broker that runs may have been
// drained on purpose, but with host bundles it may also have been installed only just now.
std::vector<std::string> unfinished_brokers(const ClusterView& view, const Instances& instances) {
    std::vector<std::string> names;
    for (const auto* const node : nodes_of(view, Role::kafka)) {
        if (has_fresh_metadata(view) && !instances.running.contains(node->name) &&
            replicas_on(view.kafka.partitions, node->id).count == 0) {
            names.push_back(node->name);
        }
    }
    return names;
}

std::string why_nothing_to_scale(const ClusterView& view, int replicas) {
    const auto empty = unfinished_brokers(view, {});
    const bool rebalance_helps = !empty.empty() && std::ssize(empty) < replicas;
    return fmt::format(
        "the cluster already has {} brokers; {}", replicas,
        rebalance_helps
            ? fmt::format(
                  "there are no replicas on {}; to move some there, run `ballast rebalance`",
                  join(empty, ", "))
            : "there is nothing to do");
}

// Also former members whose removal an earlier version of Ballast did not finish.
std::vector<std::string> all_of_role(Role role, const document::Document& present,
                                     const Instances& instances) {
    auto names = nodes_only_in(present, with_replicas(present, role, 0), role);
    for (const auto& name : instances.present) {
        if (name.starts_with(to_string(role)) && std::ranges::count(names, name) == 0) {
            names.push_back(name);
        }
    }
    return names;
}

Result<void> check_migration_plan(const MigrationPlan& plan) {
    if (plan.refused.empty()) {
        return {};
    }
    std::string message = "the migration cannot proceed, so nothing was changed:";
    for (const auto& blocker : plan.refused) {
        message += fmt::format("\n  {}: {}", blocker.code, blocker.message);
    }
    return fail(ErrorKind::refused, std::move(message),
                std::ranges::all_of(plan.refused, &Blocker::unknown) ? "NOT_KNOWN" : "NOT_SAFE");
}

// No reassignment can be planned before the new brokers exist, but their number is known.
Result<void> check_replicas_fit(const ClusterView& view, int brokers) {
    if (!has_fresh_metadata(view)) {
        return fail(ErrorKind::refused, "no broker has reported the partitions yet", "NOT_KNOWN");
    }
    const auto& table = view.kafka.partitions;
    for (std::size_t place = 0; place < table.partitions(); ++place) {
        if (const auto replicas = std::ssize(table.replicas(place));
            replicas > brokers && !is_canary(table, place)) {
            return fail(ErrorKind::refused,
                        fmt::format("{} has {} replicas, but only {} would remain",
                                    table.name(place), replicas, counted(brokers, "broker")),
                        "NOT_SAFE");
        }
    }
    return {};
}

Result<Goal> pools_goal(Goal goal, const document::Document& present, const ClusterView& view,
                        const Instances& instances) {
    if (!goal.pools) {
        return fail(
            ErrorKind::refused,
            "this cluster has broker pools; set kafka.replicas or the replicas of a pool in "
            "your values, and run `helm upgrade` with -f",
            "KEPT_BY_CHART");
    }
    if (instances.control != NodeControl::chart || goal.role != Role::kafka ||
        !goal.leaving.empty()) {
        return fail(ErrorKind::invalid,
                    "/pools: applies only to brokers in Kubernetes, and not with /remove");
    }
    auto wanted = present;
    wanted.kafka.pools = goal.pools->after;
    wanted.kafka.replicas = goal.replicas - broker_count(wanted.kafka.pools);
    if (const auto problems = document::check(wanted); !problems.empty()) {
        return fail(ErrorKind::invalid, document::to_lines(problems));
    }
    if (auto why = why_pools_cannot_change(present.kafka, wanted.kafka); !why.empty()) {
        return fail(ErrorKind::invalid, std::move(why));
    }
    goal.pools->before = pools_with_brokers(present.kafka.pools);
    goal.replicas_before = broker_count(present.kafka);
    if (const auto problems = document::check(with_pools(present, goal, PoolPhase::both));
        !problems.empty()) {
        return fail(ErrorKind::invalid, document::to_lines(problems));
    }
    goal.joining = nodes_only_in(wanted, present, Role::kafka);
    goal.leaving = nodes_only_in(present, wanted, Role::kafka);
    if (goal.joining.empty() && goal.leaving.empty()) {
        return fail(ErrorKind::refused, why_nothing_to_scale(view, goal.replicas), "NOTHING_TO_DO");
    }
    TRY_VOID(check_voters_stay(goal, present, view));
    TRY_VOID(plan_split(goal, present, view, instances));
    if (moves_between_pools(goal)) {
        TRY_VOID(check_replicas_fit(view, goal.replicas));
    }
    return goal;
}

}  // namespace

Result<Goal> scale_goal(Goal asked, const document::Document& present, const ClusterView& view,
                        const Instances& instances) {
    const auto role = asked.role;
    if (asked.pools || (role == Role::kafka && broker_count(present.kafka.pools) > 0)) {
        return pools_goal(std::move(asked), present, view, instances);
    }
    if (role != Role::kafka) {
        TRY_VOID(check_quorum_may_scale(role, present));
    }
    const auto named = asked.leaving;
    const auto wanted = with_goal(present, asked);
    const bool removes_brokers = role == Role::kafka && asked.replicas < present.kafka.replicas;
    const auto problems = document::check(wanted);
    if (!problems.empty() && !removes_brokers) {
        return fail(ErrorKind::invalid, document::to_lines(problems));
    }
    auto goal = std::move(asked);
    goal.replicas_before = replicas_of(present, role);
    goal.joining = nodes_only_in(wanted, present, role);
    goal.leaving = nodes_only_in(present, wanted, role);
    TRY_VOID(check_named_nodes(named, goal));
    TRY_VOID(check_voters_stay(goal, present, view));
    TRY_VOID(plan_split(goal, present, view, instances));
    if (!problems.empty()) {
        return fail(ErrorKind::refused,
                    fmt::format("nothing was changed, because the cluster configuration would be "
                                "invalid with {}; change "
                                "it with `ballast apply` first:\n{}",
                                counted(goal.replicas, "broker"), document::to_lines(problems)),
                    "NOT_SAFE");
    }
    if (role != Role::kafka && goal.replicas == goal.replicas_before && instances.can_scale()) {
        goal.joining = all_of_role(role, present, {});
        std::erase_if(goal.joining,
                      [&](const std::string& name) { return instances.running.contains(name); });
    }
    if (role == Role::kafka && goal.replicas == goal.replicas_before) {
        goal.joining = unfinished_brokers(view, instances);
        if (goal.joining.empty()) {
            return fail(ErrorKind::refused, why_nothing_to_scale(view, goal.replicas),
                        "NOTHING_TO_DO");
        }
    }
    return goal;
}

Result<Goal> migration_goal(Goal asked, const document::Document& present, const ClusterView& view,
                            const Instances& instances) {
    constexpr int kNewControllers = 3;
    const auto step = parse_migration_goal(asked.step);
    if (!step) {
        return fail(ErrorKind::invalid, "/goal: must be kraft, revert or finalize");
    }
    const auto plan = plan_migration(present, view, *step);
    TRY_VOID(check_migration_plan(plan));
    auto goal = std::move(asked);
    goal.role = *step == MigrationGoal::finalize ? Role::zookeeper : Role::controller;
    goal.replicas_before = replicas_of(present, goal.role);
    if (*step != MigrationGoal::kraft) {
        goal.leaving = all_of_role(goal.role, present, instances);
        goal.purge = *step == MigrationGoal::revert;
    } else if (!plan.phases.empty()) {
        goal.replicas = is_migrating(present) ? goal.replicas_before : kNewControllers;
        if (!is_migrating(present) || present.controllers.migration == document::kPrepared.name) {
            goal.joining = all_of_role(Role::controller, with_goal(present, goal), {});
        }
    }
    if (plan.phases.empty() && goal.leaving.empty()) {
        return fail(ErrorKind::refused, why_no_phase_is_left(present, *step), "NOTHING_TO_DO");
    }
    return goal;
}

std::string default_removal_warning(const Goal& goal) {
    return "/remove is null, so the default nodes are removed: " + join(goal.leaving, ", ");
}

}  // namespace ballast::coordinator
