// What the maintenance routes, their actions and the self-healing keeper do.
#include <fmt/format.h>

#include <algorithm>

#include "common/agent_api/stop_purpose.hpp"
#include "common/document/members.hpp"
#include "coordinator/plan/health/verdict.hpp"
#include "coordinator/plan/stops/may_stop.hpp"
#include "coordinator/reconcile/maintenance_stages.hpp"
#include "coordinator/reconcile/reconcile.hpp"
#include "tests/sim/operator/coordinator_model.hpp"

namespace ballast::sim::operators {

using namespace coordinator;

namespace {

// An administrator who cancels a maintenance releases the cluster on purpose.
void check_no_other_host_is_down(ClusterModel& cluster, const OperationBook& book,
                                 const std::string& host) {
    for (const auto& [name, node] : cluster.nodes()) {
        const auto other = agent_api::host_in_maintenance(node.stopped_for);
        if (node.is_stopped && !other.empty() && other != host) {
            const auto* const last = last_maintenance(book, other);
            cluster.require(
                last == nullptr || (last->state == OperationState::cancelled && last->code.empty()),
                "one_host_down", fmt::format("host {} stops beside {}", host, name));
        }
    }
}

}  // namespace

// Each host has a broker, and the first three also have a controller or a ZooKeeper server.
std::vector<std::string> ClusterModel::nodes_on(int host) const {
    std::vector<std::string> names{fmt::format("kafka-{}", host)};
    if (const auto ids = ids_of(files_.document, quorum_role_);
        quorum_role_ != Role::kafka && host < std::ssize(ids)) {
        names.push_back(
            fmt::format("{}-{}", to_string(quorum_role_), ids[static_cast<std::size_t>(host)]));
    }
    return names;
}

void ClusterModel::switch_off(int host) {
    for (const auto& name : nodes_on(host)) {
        nodes_.at(name).runs = false;
    }
}

void ClusterModel::stop_by_hand(const std::string& name) {
    auto& node = nodes_.at(name);
    end_session(node.id);
    node.is_stopped = true;
    node.stopped_for.clear();
}

void ClusterModel::damage_replicas(const std::string& name) {
    auto& node = nodes_.at(name);
    for (const auto& [topic, partitions] : topics_) {
        if (std::ranges::count(partitions.front().replicas, node.id) > 0) {
            node.damaged_topic = topic;
        }
    }
}

void ClusterModel::stop_for_maintenance(const std::string& name, const std::string& host) {
    check_may_stop(name);
    auto& node = nodes_.at(name);
    if (node.role == Role::kafka && node.is_up()) {
        for (const auto& [topic, partitions] : topics_) {
            for (const auto& partition : partitions) {
                const auto others = std::ranges::count_if(partition.isr, [&](int id) {
                    return id != node.id && nodes_.at(fmt::format("kafka-{}", id)).is_up();
                });
                require(!partition.isr.contains(node.id) || others >= replication_factor_ - 1,
                        "min_isr", fmt::format("{} stopped although {} needs it", name, topic));
            }
        }
        end_session(node.id);
    }
    node.is_stopped = true;
    node.stopped_for = agent_api::for_maintenance(host);
}

Result<ActionReport> CoordinatorModel::act_on_maintenance(const Goal& goal, const Action& action) {
    if (action.name == kEndDrain) {
        if (const auto* const drain = book().find(action.nodes.front()); keeps_drained(*drain)) {
            TRY_VOID(steer(drain->id, event_that_ends(*drain)));
        }
        return ActionReport{};
    }
    if (action.name == kElectOwnLeaders) {
        cluster_.elect_preferred();
        return ActionReport{.pending = "the election was requested"};
    }
    if (action.name == kStopForMaintenance) {
        if (may_stop(current_view(), action.nodes, {.by_role = true}).answer == Answer::yes) {
            check_no_other_host_is_down(cluster_, book(), goal.host);
            cluster_.stop_for_maintenance(action.nodes.front(), goal.host);
        }
        return ActionReport{.pending = "the command was sent"};
    }
    ActionReport report;
    for (const auto& name : action.nodes) {
        if (const auto& node = cluster_.nodes().at(name); !node.runs) {
            report.pending = "the agent is not responding";
        } else if (node.stopped_for == agent_api::for_maintenance(goal.host)) {
            cluster_.set_stopped(name, false);
        }
        crash_point();
    }
    return report;
}

std::string CoordinatorModel::start_maintenance(int host) {
    const auto name = std::to_string(host);
    if (const auto* const last = last_maintenance(book(), name);
        last != nullptr && !is_over(last->state)) {
        (void)steer(last->id, OperationEvent::resume);
        return maintenance_status(*last).state;
    }
    if (other_host_in_the_way(current_view(), book(), name)) {
        return "waiting";
    }
    const auto goal = maintenance_goal(current_view(), name, cluster_.nodes_on(host), {});
    return goal && begin({.work = {.kind = OperationKind::maintenance},
                          .staged = plan_stages(OperationKind::maintenance, *goal)})
               ? "stopping"
               : "waiting";
}

std::string CoordinatorModel::end_maintenance(int host) {
    const auto* const last = last_maintenance(book(), std::to_string(host));
    if (last != nullptr && !is_over(last->state)) {
        auto& operation = *process_.book.find_to_change(last->id);
        const auto before = operation;
        repeat_maintenance(operation, {.by = operation.by, .ends = true}, cluster_.wall());
        keep_if_changed(before);
        (void)steer(last->id, OperationEvent::resume);
        return "starting";
    }
    const auto goal =
        leftover_goal(current_view(), book(), std::to_string(host), cluster_.nodes_on(host));
    if (goal) {
        (void)begin({.work = {.kind = OperationKind::maintenance},
                     .staged = plan_stages(OperationKind::maintenance, *goal)});
    }
    return !goal && goal.error().code == "NOTHING_TO_DO" ? "ended" : "waiting";
}

// Returns what `health` says. The real view keeps the last report of an agent that is silent.
std::vector<Finding> CoordinatorModel::heal() {
    auto view = current_view();
    for (auto& node : view.nodes) {
        auto& last = process_.last_reports.try_emplace(node.name, node).first->second;
        (node.heard ? last : node) = NodeView(node.heard ? node : last);
    }
    const auto step = decide_healing(process_.healing, view, book(), std::chrono::seconds{30});
    if (step.request) {
        const auto& name = step.request->rebalance.leave.front();
        cluster_.require(!cluster_.nodes().at(name).is_stopped, "not_healed",
                         name + " is in maintenance");
        ++counts_[begin(*step.request) ? "self-healing begun" : "self-healing refused"];
    }
    view.own.in_maintenance = nodes_in_maintenance(book());
    view.notices = maintenance_notices(book(), cluster_.wall());
    view.notices.insert(view.notices.end(), step.notices.begin(), step.notices.end());
    return judge(view).findings;
}

}  // namespace ballast::sim::operators
