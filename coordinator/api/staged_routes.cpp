#include "coordinator/api/staged_routes.hpp"

#include <json/json.h>

#include <algorithm>
#include <array>
#include <utility>

#include "common/base/json.hpp"
#include "common/http/envelope.hpp"
#include "coordinator/api/api_row.hpp"
#include "coordinator/api/operation_requests.hpp"
#include "coordinator/api/rebalance_routes.hpp"
#include "coordinator/reconcile/reconcile.hpp"

namespace ballast::coordinator {
namespace {

namespace net = boost::asio;

struct StagedPlan {
    PreparedGoal prepared;
    NodeControl control = NodeControl::coordinator;
};

http::Response plan_failure(const Error& error) {
    return error.kind == ErrorKind::invalid ? http::error_response(422, "INVALID", error.message)
                                            : http::error_response(error);
}

// A decommission that cannot drain its brokers is refused before it starts.
net::awaitable<std::optional<Error>> refuse_drain(ApiParts& parts, std::vector<std::string> leave) {
    const auto plan = co_await plan_rebalance_now(parts, {.leave = std::move(leave)});
    if (plan.refused.empty()) {
        co_return std::nullopt;
    }
    const bool is_known = std::ranges::none_of(plan.refused, &Blocker::unknown);
    co_return Error{ErrorKind::refused, plan.refused.front().message,
                    is_known ? "NOT_SAFE" : "NOT_KNOWN"};
}

net::awaitable<Result<StagedPlan>> plan_staged(ApiParts& parts, OperationKind kind,
                                               std::string body) {
    CO_TRY(auto request, parse_json(body));
    for (const auto* const common : {"kind", "reason", "progress_deadline_seconds"}) {
        request.removeMember(common);
    }
    co_await parts.catch_up();
    StagedPlan plan;
    Result<PreparedGoal> prepared;
    CO_TRY_VOID(co_await with_action_context(parts, [&](const ActionContext& context) {
        plan.control = context.instances.control;
        prepared = prepare_goal(kind, context, request);
    }));
    CO_TRY(plan.prepared, std::move(prepared));
    const auto& goal = plan.prepared.goal;
    if (!plan.prepared.refusal && goal.role == ballast::Role::kafka && !goal.leaving.empty() &&
        parts.operations.book().active() == nullptr) {
        plan.prepared.refusal = co_await refuse_drain(parts, goal.leaving);
    }
    co_return plan;
}

Json::Value staged_plan_value(OperationKind kind, const StagedPlan& plan, const Operation* other) {
    constexpr std::array<const char*, 3> kControls{"coordinator", "bundles", "chart"};
    const auto& [goal, details, refusal] = plan.prepared;
    Json::Value out;
    out["goal"] = to_json_value(goal);
    out["details"] = details;
    out["node_control"] = kControls.at(static_cast<std::size_t>(plan.control));
    out["blocked_by"] = other == nullptr ? Json::Value() : Json::Value(other->id);
    out["refusal"] = Json::Value();
    out["stages"] = Json::arrayValue;
    if (refusal) {
        out["refusal"]["code"] = refusal->code.empty() ? "REFUSED" : refusal->code;
        out["refusal"]["message"] = refusal->message;
        return out;
    }
    for (const auto& stage : stages_of(kind, goal)) {
        auto& entry = out["stages"].append(Json::objectValue);
        entry["name"] = std::string(stage.name);
        entry["summary"] = std::string(stage.summary);
    }
    return out;
}

net::awaitable<http::Response> post_staged_plan(ApiParts& parts, http::Request request) {
    auto wanted = parse_operation_request(request.body);
    if (!wanted) {
        co_return wanted.error();
    }
    const auto kind = wanted->work.kind;
    if (!has_stages(kind)) {
        co_return plan_failure({ErrorKind::invalid,
                                "/kind: must be scale, kraft-migration, finalize-upgrade, "
                                "replace-node, rotate-certificates or rotate-ca",
                                {}});
    }
    const auto plan = co_await plan_staged(parts, kind, std::move(request.body));
    if (!plan) {
        co_return plan_failure(plan.error());
    }
    wanted->staged = Staged{.goal = plan->prepared.goal, .stages = {}};
    co_return http::json_response(
        staged_plan_value(kind, *plan, parts.operations.book().obstacle_to(*wanted)));
}

}  // namespace

net::awaitable<Result<void>> with_action_context(ApiParts& parts,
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

net::awaitable<std::expected<OperationRequest, http::Response>> settle_staged(
    ApiParts& parts, OperationRequest request, std::string body) {
    auto plan = co_await plan_staged(parts, request.work.kind, std::move(body));
    if (!plan) {
        co_return std::unexpected(plan_failure(plan.error()));
    }
    request.staged = Staged{.goal = plan->prepared.goal, .stages = {}};
    // The operation in the way is often the cause of any other refusal, so it is reported first.
    if (const auto* const other = parts.operations.book().obstacle_to(request)) {
        co_return std::unexpected(
            http::error_response(refusal_by(*other).error, {}, {{"operation", other->id}}));
    }
    if (plan->prepared.refusal) {
        co_return std::unexpected(http::error_response(*plan->prepared.refusal));
    }
    request.staged = plan_stages(request.work.kind, std::move(plan->prepared.goal));
    co_return request;
}

ApiOperation make_staged_plan_row(ApiParts& parts) {
    auto row = api_row(parts, "POST", "/v1/plan/operation", post_staged_plan, "planOperation",
                       "Plans an operation that has stages, such as scaling, without starting it",
                       "StagedPlan");
    row.route.only_reads = true;
    row.body = "OperationRequest";
    row.refusals = {409, 502};
    return row;
}

}  // namespace ballast::coordinator
