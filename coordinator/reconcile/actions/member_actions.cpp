// Adds, stops and removes nodes through the platform.
#include <fmt/format.h>
#include <json/json.h>

#include <algorithm>

#include "common/agent_api/at_once.hpp"
#include "common/base/json.hpp"
#include "common/base/json_array.hpp"
#include "common/base/text.hpp"
#include "common/document/members.hpp"
#include "common/document/pools.hpp"
#include "common/kafka/broker_registrations.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/placement/rack_coverage.hpp"
#include "coordinator/platform/hosts/host_nodes.hpp"
#include "coordinator/reconcile/actions/action.hpp"
#include "coordinator/reconcile/member_goals.hpp"
#include "coordinator/reconcile/member_stages.hpp"

namespace ballast::coordinator {
namespace {

MemberChange member_change(const ActionContext& context, const Goal& goal) {
    return {.document = with_goal(context.document, goal),
            .hosts = goal.hosts,
            .cluster_id = context.view.kafka.cluster_id};
}

template <class Call>
Result<void> for_each_node(const Action& action, Call call) {
    for (const auto& name : action.nodes) {
        TRY_VOID(in_context(call(name), name));
    }
    return {};
}

// Pending while the platform lists one of the nodes in that set.
Result<ActionReport> until_gone(const ActionContext& context, const Action& action,
                                std::set<std::string> Instances::* set) {
    TRY(const auto instances, context.platform.observe());
    const auto left = std::ranges::find_if(
        action.nodes, [&](const std::string& name) { return (instances.*set).contains(name); });
    return ActionReport{.pending = left == action.nodes.end() ? "" : *left + " is shutting down"};
}

Result<ActionReport> set_members(const ActionContext& context, const Operation& operation,
                                 const Action& /*action*/) {
    return store_member_document(context, operation,
                                 with_stage_members(context.document, *operation.staged));
}

Result<ActionReport> ensure_nodes(const ActionContext& context, const Operation& /*operation*/,
                                  const Action& action) {
    TRY_VOID(for_each_node(
        action, [&](const std::string& name) { return context.platform.ensure_node(name); }));
    return ActionReport{};
}

Result<ActionReport> confirm_started(const ActionContext& context, const Operation& /*operation*/,
                                     const Action& action) {
    TRY_VOID(context.platform.confirm_started(action.nodes));
    return ActionReport{};
}

Result<ActionReport> stop_nodes(const ActionContext& context, const Operation& /*operation*/,
                                const Action& action) {
    TRY_VOID(for_each_node(
        action, [&](const std::string& name) { return context.platform.stop_node(name); }));
    return until_gone(context, action, &Instances::running);
}

Result<ActionReport> remove_nodes(const ActionContext& context, const Operation& operation,
                                  const Action& action) {
    TRY_VOID(for_each_node(action, [&](const std::string& name) {
        return context.platform.remove_node(name, operation.staged->goal.purge);
    }));
    return until_gone(context, action, &Instances::present);
}

// A node that misses the offer keeps its configuration, which differs only in the members.
Result<ActionReport> offer_configuration(const ActionContext& context, const Operation& operation,
                                         const Action& /*action*/) {
    const auto& goal = operation.staged->goal;
    auto offered = with_stage_members(context.document, *operation.staged);
    offered.controllers.split.clear();  // No agent needs it, and older ones would refuse it.
    const auto text = document::to_yaml(offered);
    auto nodes = context.cluster.nodes;
    std::erase_if(nodes, [&](const NodeIdentity& node) {
        return std::ranges::count(goal.leaving, node.name) != 0 &&
               !has_node(offered, node.role, node.id);
    });
    (void)agent_api::ask_each<void>(
        context.cluster.agents, nodes, [&](agent_api::Agent& agent, std::size_t /*index*/) {
            return agent_api::offer_document(agent, {}, text, agent_api::kCommandLimit);
        });
    return ActionReport{};
}

// The coordinator's upkeep would do this later, but a topic created meanwhile could use them.
Result<ActionReport> unregister_brokers(const ActionContext& context,
                                        const Operation& /*operation*/, const Action& action) {
    ActionReport report;
    for (const auto& name : action.nodes) {
        const auto* const node = find_node(context.view, name);
        if (node == nullptr) {
            continue;
        }
        const auto unregistered =
            ask_any_broker<bool>(broker_agents(context.cluster),
                                 [node](kafka::Exchange& exchange, kafka::CallLimit limit) {
                                     return kafka::unregister_broker(exchange, node->id, limit);
                                 });
        if (!unregistered) {
            report.notes.push_back(fmt::format(
                "{} is still registered in Kafka ({}); the coordinator keeps trying to unregister "
                "it",
                name, unregistered.error().message));
        }
    }
    return report;
}

constexpr std::string_view kUnregisterByHand =
    "`ballast kafka cluster unregister-controller --id ID`";

// A registration that remains blocks only a later upgrade, so a failure does not stop the removal.
Result<ActionReport> unregister_controllers(const ActionContext& context,
                                            const Operation& /*operation*/, const Action& action) {
    TRY(const auto level, read_metadata_version(context.cluster));
    ActionReport report;
    for (const auto& name : action.nodes) {
        const auto* const node = find_node(context.view, name);
        if (node == nullptr || level < kafka::kUnregistersControllers) {
            continue;
        }
        const auto unregistered =
            ask_any_broker<bool>(broker_agents(context.cluster),
                                 [node](kafka::Exchange& exchange, kafka::CallLimit limit) {
                                     return kafka::unregister_controller(exchange, node->id, limit);
                                 });
        if (!unregistered) {
            report.items.push_back(fmt::format("{} is still registered in Kafka ({}); run {}", name,
                                               unregistered.error().message, kUnregisterByHand));
        }
    }
    return report;
}

std::string controller_removal_warning(const ActionContext& context) {
    const auto level = read_metadata_version(context.cluster);
    if (level && *level < kafka::kUnregistersControllers) {
        return "before Kafka 4.4 is finalized, a removed controller stays registered with its "
               "Kafka version. To run "
               "`ballast upgrade finalize` after a later upgrade, you must add that controller "
               "back temporarily";
    }
    return context.instances.can_scale()
               ? ""
               : fmt::format("once the controllers have stopped, unregister each with {}",
                             kUnregisterByHand);
}

Result<api::PlanDetails> scale_details(const ActionContext& context, const Goal& goal) {
    api::PlanDetails details{.warnings = api::Names(), .racks = api::TextMap()};
    const auto warning = goal.leaving.empty() ? ""
                         : goal.role == Role::controller
                             ? controller_removal_warning(context)
                             : emptied_racks_warning(context.document, context.view, goal.leaving);
    if (goal.role == Role::controller && is_combined(context.document)) {
        details.warnings.edit().emplace_back(
            "the cluster cannot return to combined mode afterwards");
        if (goal.replicas < std::ssize(context.view.kafka.quorum.voters)) {
            details.warnings.edit().emplace_back(
                "the new quorum is smaller and tolerates fewer failures");
        }
    }
    if (!warning.empty()) {
        details.warnings.edit().emplace_back(warning);
    }
    if (goal.role == Role::kafka && !goal.joining.empty() && context.instances.can_scale() &&
        has_configured_racks(context.document, context.view)) {
        TRY(const auto planned, context.platform.planned_document(member_change(context, goal)));
        for (const int id : ids_of(planned, Role::kafka)) {
            if (const auto name = fmt::format("kafka-{}", id);
                std::ranges::count(goal.joining, name) > 0) {
                details.racks.edit()[name] = rack_of_broker(planned, id);
            }
        }
    }
    return details;
}

// The platform may refuse, and the caller still learns which nodes the change concerns.
Result<Prepared> checked_by_platform(const ActionContext& context, Goal goal) {
    for (const auto& [node, host] : goal.hosts) {
        if (std::ranges::count(goal.joining, node) == 0) {
            return fail(ErrorKind::invalid,
                        fmt::format("/hosts/{}: is not a new node; the new nodes are: {}", node,
                                    goal.joining.empty() ? "none" : join(goal.joining, ", ")));
        }
    }
    const auto checked = context.platform.check_members(member_change(context, goal));
    if (!checked && checked.error().kind != ErrorKind::refused) {
        return std::unexpected(checked.error());
    }
    return Prepared{.goal = std::move(goal),
                    .refusal = checked ? std::nullopt : std::optional(checked.error())};
}

}  // namespace

Result<ActionReport> store_member_document(const ActionContext& context, const Operation& operation,
                                           document::Document document) {
    auto change = member_change(context, operation.staged->goal);
    change.document = std::move(document);
    change.note = {
        .at = to_rfc3339(context.view.wall),
        .by = operation.by,
        .reason = operation.reason.empty() ? operation.id : operation.id + ": " + operation.reason};
    TRY_VOID(storable_text(change.document));  // A platform may write other files before it.
    TRY(const auto lock, lock_state(context.cluster.folder));
    TRY_VOID(context.platform.set_members(change));
    return ActionReport{};
}

std::vector<ActionRow> member_actions() {
    return {{kSetMembers, set_members},
            {kEnsureNodes, ensure_nodes},
            {kConfirmStarted, confirm_started},
            {kStopNodes, stop_nodes},
            {kRemoveNodes, remove_nodes},
            {kOfferConfiguration, offer_configuration},
            {kUnregisterBrokers, unregister_brokers},
            {kUnregisterControllers, unregister_controllers}};
}

Result<Prepared> prepare(const ActionContext& context, const api::ScaleRequest& request) {
    Goal asked;
    TRY(asked.role, parse_role(request.role));
    asked.replicas = static_cast<int>(request.replicas);
    asked.leaving = *request.remove;
    asked.purge = *request.purge;
    if (asked.purge && context.instances.control == NodeControl::chart) {
        return fail(ErrorKind::refused,
                    "in Kubernetes, the coordinator cannot delete volume claims; scale in without "
                    "--purge, then run `kubectl delete pvc` for the removed pods");
    }
    asked.rebalance = *request.rebalance;
    asked.policy = context.policy;
    TRY(asked.throttle, read_move_limit(*request.throttle));
    asked.hosts = *request.hosts;
    if (request.pools.is_set()) {
        TRY(asked.pools.emplace().after,
            document::parse_pools(to_json(json_array(*request.pools))));
    } else if (asked.role == Role::kafka && asked.leaving.empty()) {
        // The chart's own number of brokers stands for its pools, which continues a cancelled move.
        if (auto chart = context.platform.brokers_of_chart();
            chart && broker_count(*chart) == asked.replicas &&
            broker_count(chart->pools) + broker_count(context.document.kafka.pools) > 0) {
            asked.pools.emplace().after = std::move(chart->pools);
        }
    }
    // A pod's ordinal is its broker ID, and on several hosts a broker has the rack of its host.
    if (asked.role == Role::kafka && context.instances.is_managed() &&
        !is_host_installation(context.cluster.folder)) {
        asked.joining = brokers_to_add(context.document, asked.replicas);
    }
    TRY(auto goal, scale_goal(std::move(asked), context.document, context.view, context.instances));
    if (goal.role == Role::controller && is_combined(context.document)) {
        TRY_VOID(check_kafka_can_split(context));
    }
    goal.cordoned = brokers_to_cordon(context, goal.leaving);
    TRY(auto prepared, checked_by_platform(context, std::move(goal)));
    if (!prepared.refusal) {
        TRY(prepared.details, scale_details(context, prepared.goal));
        if (request.remove.is_null() && !prepared.goal.leaving.empty()) {
            prepared.details.warnings.edit().emplace_back(default_removal_warning(prepared.goal));
        }
    }
    return prepared;
}

Result<Prepared> prepare(const ActionContext& context, const api::KraftMigrationRequest& request) {
    Goal asked;
    asked.step = request.goal;
    asked.policy = context.policy;
    asked.hosts = *request.hosts;
    TRY(auto goal,
        migration_goal(std::move(asked), context.document, context.view, context.instances));
    const bool adds_members = goal.replicas > goal.replicas_before;
    return adds_members ? checked_by_platform(context, std::move(goal))
                        : Prepared{.goal = std::move(goal)};
}

}  // namespace ballast::coordinator
