#include "coordinator/reconcile/gate/staged_gate.hpp"

#include <json/value.h>
#include <algorithm>
#include "common/base/json.hpp"
#include "coordinator/operations/journal/outdated.hpp"
#include "coordinator/reconcile/gate/migration_gate.hpp"
#include "coordinator/reconcile/gate/rebalance_gate.hpp"
#include "coordinator/reconcile/irreversible.hpp"
#include "coordinator/reconcile/log_dir_stages.hpp"
#include "coordinator/reconcile/reconcile.hpp"

namespace ballast::coordinator {
namespace {

namespace net = boost::asio;

// What a later stage would refuse is refused before the operation starts.
net::awaitable<Result<void>> check_later_stages(GateParts& parts, const OperationRequest& wanted,
                                                StagedPlan& staged) {
    const auto& goal = staged.prepared.goal;
    if (wanted.work.kind == OperationKind::kraft_migration &&
        parse_migration_goal(goal.step) == MigrationGoal::finalize) {
        co_return co_await check_may_finalize(parts, wanted);
    }
    const bool drains = goal.role == Role::kafka && !goal.leaving.empty() && goal.joining.empty();
    if ((!drains && goal.log_dir.empty()) || parts.operations.book().active() != nullptr) {
        co_return Result<void>{};
    }
    const auto& plan = staged.moves.emplace(co_await plan_rebalance_now(
        parts, drains ? RebalanceOptions{.leave = goal.leaving} : moves_out_of_log_dir(goal)));
    if (plan.refused.empty()) {
        co_return Result<void>{};
    }
    const bool is_known = std::ranges::none_of(plan.refused, &Blocker::unknown);
    co_return fail(ErrorKind::refused, plan.refused.front().message,
                   is_known ? "NOT_SAFE" : "NOT_KNOWN");
}

}  // namespace

net::awaitable<Result<document::Document>> document_for_stages(GateParts& parts) {
    co_return parts.view() && parts.view()->agentless ? document::Document()
                                                      : co_await parts.document();
}
net::awaitable<Result<void>> with_action_context(GateParts& parts,
                                                 std::function<void(const ActionContext&)> work) {
    const ClusterView view = *parts.view();
    Result<void> done;
    CO_TRY_VOID(co_await parts.administer([&](const AdminCluster& cluster) {
        if (const auto context = make_action_context(cluster, *parts.nodes, view)) {
            work(*context);
        } else {
            done = std::unexpected(context.error());
        }
        return std::string();
    }));
    co_return done;
}

net::awaitable<Result<StagedPlan>> plan_staged(GateParts& parts, OperationRequest wanted,
                                               std::string body) {
    CO_TRY(const auto request, parse_json(body));
    co_await parts.catch_up();
    StagedPlan plan;

    auto may = check_may_act(wanted.work.kind, *parts.view());
    if (!may && may.error().code == "READ_ONLY") {
        may = {};  // A plan only reads.
    }
    if (const auto may_begin = may ? check_agent_versions(wanted.work.kind, *parts.view()) : may;
        !may_begin) {
        plan.prepared.refusal = may_begin.error();
        co_return plan;
    }
    Result<Prepared> prepared;
    CO_TRY_VOID(co_await with_action_context(parts, [&](const ActionContext& context) {
        plan.control = context.instances.control;
        prepared = prepare_goal(wanted.work.kind, context, request, wanted.consent);
        if (prepared && !prepared->refusal) {
            plan.irreversible =
                irreversible_effect(wanted.work.kind, prepared->goal, context.document);
        }
    }));
    CO_TRY(plan.prepared, std::move(prepared));
    if (!plan.prepared.refusal) {
        if (const auto checked = co_await check_later_stages(parts, wanted, plan); !checked) {
            plan.prepared.refusal = checked.error();
        }
    }
    co_return plan;
}

net::awaitable<Gated<OperationRequest>> settle_staged(GateParts& parts, OperationRequest request,
                                                      std::string body) {
    auto plan = co_await plan_staged(parts, request, std::move(body));
    if (!plan) {
        co_return refused(plan.error());
    }
    request.staged = Staged{.goal = plan->prepared.goal, .stages = {}};
    // The operation in the way is often the cause of any other refusal, so it is reported first.
    if (const auto* const other = parts.operations.book().obstacle_to(request)) {
        co_return std::unexpected(refusal_by(*other));
    }
    if (const auto& refusal = plan->prepared.refusal) {
        co_return refused(*refusal);
    }
    plan->prepared.goal.configures = !request.rest.configuration.empty();
    request.staged = plan_stages(request.work.kind, std::move(plan->prepared.goal));
    co_return request;
}

std::string scale_body(Role role, int replicas) {
    return to_json(
        api::write(api::ScaleRequest{.role = std::string(to_string(role)), .replicas = replicas}));
}

}  // namespace ballast::coordinator
