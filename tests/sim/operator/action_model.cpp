// The actions of stages, as coordinator/reconcile/reconciler.cpp and actions/ run them.
#include <algorithm>
#include <stdexcept>

#include "common/zookeeper/membership.hpp"
#include "coordinator/reconcile/cordons.hpp"
#include "coordinator/reconcile/member_stages.hpp"
#include "coordinator/reconcile/rotation_stages.hpp"
#include "coordinator/reconcile/split_stages.hpp"
#include "tests/sim/operator/coordinator_model.hpp"

namespace ballast::sim::operators {

using namespace coordinator;

namespace {

Result<ActionReport> report_of(const Result<void>& done) {
    return done ? Result<ActionReport>() : std::unexpected(done.error());
}

ActionReport until_gone(const std::set<std::string>& remaining, const Action& action) {
    const bool waits = std::ranges::any_of(
        action.nodes, [&](const std::string& name) { return remaining.contains(name); });
    return {.pending = waits ? "a node is shutting down" : ""};
}

// The running brokers whose configuration has that property.
template <class Predicate>
ActionReport find_brokers(const ClusterModel& cluster, Predicate is_wanted) {
    ActionReport report;
    for (const auto& [name, node] : cluster.nodes()) {
        if (node.role == Role::kafka && node.runs &&
            is_wanted(cluster.configurations().at(node.revision))) {
            report.items.push_back(name);
        }
    }
    return report;
}

}  // namespace

Result<ActionReport> CoordinatorModel::step_ensemble(int servers) {
    if (!cluster_.has_majority()) {
        return ActionReport{.pending = "the connection to ZooKeeper was lost"};
    }
    zookeeper::Membership members;
    for (const int id : cluster_.voters()) {
        members.members.push_back({.id = id, .line = {}, .votes = true});
    }
    const auto step = zookeeper::next_member_step(members, servers);
    if (!step || setting_.plant == Plant::ensemble_unchanged) {
        return ActionReport{};
    }
    if (!cluster_.set_voter(step->id, step->votes)) {
        return ActionReport{.pending = "the new configuration has no quorum"};
    }
    return ActionReport{.pending = "more servers may follow", .notes = {"a server changed"}};
}

ActionReport CoordinatorModel::change_cordons(const Action& action) {
    ActionReport report;
    for (const auto& name : action.nodes) {
        if (cluster_.set_cordon(name, action.name == kCordonBrokers)) {
            report.items.push_back(name);
        }
        crash_point();
    }
    return report;
}

// Odd seeds restart the nodes, as Kubernetes needs it.
ActionReport CoordinatorModel::rotate(std::string_view action) {
    if (action == kRotateFiles || action == kCompleteFiles) {
        cluster_.set_certificates_complete(false);
        crash_point();
        cluster_.set_certificates_complete(true);
    }
    ActionReport report;
    for (const auto& [name, node] : cluster_.nodes()) {
        if (action == kFindPodsToReplace && node.runs && setting_.seed % 2 == 1) {
            report.items.push_back(name);
        } else if (action == kAwaitAllPorts && !node.is_up()) {
            report.pending = name + " does not answer";
        }
    }
    return report;
}

Result<ActionReport> CoordinatorModel::act_on_nodes(const Operation& operation,
                                                    const Action& action) {
    const bool is_cancelling = operation.state == OperationState::cancelling;
    if (cluster_.now() < platform_fails_until_ && !is_cancelling) {
        return fail(ErrorKind::io, "the platform does not answer");
    }
    const bool skips_start = setting_.plant == Plant::cancel_starts_nothing && is_cancelling;
    for (const auto& name : action.nodes) {
        if (action.name == kEnsureNodes) {
            TRY_VOID(skips_start ? Result<void>() : cluster_.ensure_node(name));
        } else if (action.name == kStopNodes) {
            cluster_.stop_node(name);
        } else if (action.name == kRemoveNodes) {
            cluster_.remove_node(name);
        } else if (const auto node = cluster_.nodes().find(name); node != cluster_.nodes().end()) {
            cluster_.unregister_broker(node->second.id);  // a failure is only noted
        }
        crash_point();
    }
    const auto instances = cluster_.instances();
    return action.name == kStopNodes     ? until_gone(instances.running, action)
           : action.name == kRemoveNodes ? until_gone(instances.present, action)
                                         : ActionReport{};
}

Result<ActionReport> CoordinatorModel::act(const Operation& operation, const Action& action) {
    const auto& goal = operation.staged->goal;
    const auto name = action.name;
    if (action.child) {
        return report_of(begin(*action.child));
    }
    if (name == kPauseChild || name == kCancelChild) {
        return report_of(steer(
            operation.id, name == kPauseChild ? OperationEvent::pause : OperationEvent::cancel));
    }
    if (operation.work.kind == OperationKind::recover_quorum) {
        return act_on_recovery(goal, name);
    }
    if (operation.work.kind == OperationKind::maintenance) {
        return act_on_maintenance(operation.staged->goal, action);
    }
    if (operation.work.kind != OperationKind::scale) {
        return rotate(name);
    }
    if (name == kEnsureNodes || name == kStopNodes || name == kRemoveNodes ||
        name == kUnregisterBrokers) {
        return act_on_nodes(operation, action);
    }
    if (name == kCordonBrokers || name == kUncordonBrokers) {
        return change_cordons(action);
    }
    if (auto report = cluster_.act_on_split(name)) {
        const bool is_skipped =
            setting_.plant == Plant::controllers_not_introduced && name == kFindUnawareBrokers;
        return is_skipped ? ActionReport{} : *std::move(report);
    }
    if (name == kChangeEnsemble) {
        return step_ensemble(goal.replicas);
    }
    if (name == kFindHeldReplicas) {
        const auto plan = plan_moves({.leave = action.nodes});
        return ActionReport{.pending = plan.held.count > 0    ? "the brokers still hold replicas"
                                       : plan.refused.empty() ? ""
                                                              : plan.refused.front().message};
    }
    if (name == kFindOutdatedDefaults) {
        return find_brokers(cluster_, [&](const document::Document& runs) {
            return std::min(runs.kafka.replicas, 3) != std::min(goal.replicas, 3);
        });
    }
    if (name == kFindDependentBrokers) {
        return find_brokers(cluster_, [&](const document::Document& runs) {
            return replicas_of(runs, goal.role) == 1 && goal.replicas > 1;
        });
    }
    if (name == kSetMembers) {
        cluster_.store_document(with_goal(cluster_.document(), goal));
        crash_point();
        cluster_.list_members();
    } else if (name == kOfferConfiguration) {
        const auto text = document::to_yaml(with_goal(cluster_.document(), goal));
        for (const auto& [node, state] : cluster_.nodes()) {
            cluster_.offer(node, text);
        }
    } else if (name != kConfirmStarted && name != kAnnounceEnsemble &&
               name != kUnregisterControllers) {
        throw std::logic_error("the simulation has no model of the action " + std::string(name));
    }
    return ActionReport{};
}

}  // namespace ballast::sim::operators
