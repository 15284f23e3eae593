// Stops and starts the nodes of a host in maintenance. An agent keeps a node stopped through a
// reboot, and lets only an operator start it, so these commands use an operator's certificate.
#include <fmt/format.h>
#include <json/value.h>

#include "common/agent_api/at_once.hpp"
#include "common/agent_api/stop_purpose.hpp"
#include "common/base/json.hpp"
#include "coordinator/admin/agents.hpp"
#include "coordinator/admin/node_choice.hpp"
#include "coordinator/operations/leaders/leaders_return.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/stops/may_stop.hpp"
#include "coordinator/plan/stops/settled.hpp"
#include "coordinator/platform/hosts/joined_hosts.hpp"
#include "coordinator/reconcile/actions/action.hpp"
#include "coordinator/reconcile/maintenance_stages.hpp"

namespace ballast::coordinator {
namespace {

Result<void> give_maintenance_command(const agent_api::Agents& agents, const NodeIdentity& node,
                                      const agent_api::Command& command) {
    TRY(const auto state, agent_api::give_orders(agents, {{node, command}}).front());
    return state.state == "failed" ? fail(ErrorKind::refused, state.message) : Result<void>();
}

// It is always pending, because the stage reads the result from the agent's report.
Result<ActionReport> stop_for_maintenance(const ActionContext& context, const Operation& operation,
                                          const Action& action) {
    const auto& goal = operation.staged->goal;
    TRY(const auto nodes, choose_nodes(context.cluster.nodes, action.nodes));
    TRY(const auto agents, operator_agents(context.cluster.folder));
    const auto report = agent_api::ask_nodes(agents, nodes).front();
    // The action may have waited for a thread since the stage's own check.
    if (!report || !report->run_wanted() ||
        SystemClock().steady() - context.view.now > context.view.fresh ||
        may_stop(context.view, action.nodes, goal.policy.for_each_role()).answer != Answer::yes) {
        return ActionReport{.pending = "the safety check is repeated"};
    }
    auto command =
        agent_api::make_command(agent_api::Verb::stop, agent_api::maintenance_reason(goal.host));
    command.stopped_for = agent_api::for_maintenance(goal.host);
    if (const auto& jvm = find_node(context.view, action.nodes.front())->incarnation;
        !jvm.empty()) {
        command.expected_incarnation = jvm;
    }
    TRY_VOID(give_maintenance_command(agents, nodes.front(), command));
    return ActionReport{.pending = "the command was sent"};
}

// The host may still be booting. A node that somebody else has stopped stays stopped.
Result<ActionReport> start_after_maintenance(const ActionContext& context,
                                             const Operation& operation, const Action& action) {
    const auto& host = operation.staged->goal.host;
    TRY(const auto agents, operator_agents(context.cluster.folder));
    ActionReport report;
    for (const auto& node : context.cluster.nodes) {
        if (std::ranges::count(action.nodes, node.name) == 0) {
            continue;
        }
        const auto seen = agent_api::ask_nodes(agents, {node}).front();
        if (!seen) {
            report.pending = fmt::format("the agent of {} is not responding", node.name);
        } else if (!seen->run_wanted() && seen->code != "STOPPED_ON_PURPOSE") {
            report.pending = node.name + " is still shutting down";
        } else if (stop_purpose(*seen) == agent_api::for_maintenance(host)) {
            const auto command = agent_api::make_command(
                agent_api::Verb::start,
                "the " + agent_api::maintenance_reason(host) + " has ended");
            if (const auto started = give_maintenance_command(agents, node, command); !started) {
                report.pending = fmt::format("{}: {}", node.name, started.error().message);
            }
        }
    }
    return report;
}

// Many elections at once would stall the clients of the new leader.
Result<ActionReport> elect_after_maintenance(const ActionContext& context,
                                             const Operation& /*operation*/, const Action& action) {
    constexpr std::size_t kAtOnce = 100;
    TRY(const auto nodes, choose_nodes(context.cluster.nodes, action.nodes));
    auto away = led_by_others(context.view.kafka, nodes.front().id);
    if (away.empty()) {
        return ActionReport{};
    }
    away.resize(std::min(away.size(), kAtOnce));
    return request_leaders(
        context, ElectionOrder{.partitions = by_topic(context.view.kafka.partitions, away)});
}

}  // namespace

std::vector<ActionRow> maintenance_actions() {
    return {{kStopForMaintenance, stop_for_maintenance},
            {kStartAfterMaintenance, start_after_maintenance},
            {kElectOwnLeaders, elect_after_maintenance}};
}

Result<Prepared> prepare(const ActionContext& context, const api::MaintenanceRequest& request) {
    const auto& folder = context.cluster.folder;
    const auto& name = request.host;
    TRY(const auto host, read_host(folder, name));
    TRY(const auto members, read_members(folder));
    TRY_VOID(operator_agents(folder));
    TRY(auto goal,
        maintenance_goal(context.view, name, members_at(members, host.address), context.policy));
    return Prepared{.goal = std::move(goal)};
}

}  // namespace ballast::coordinator
