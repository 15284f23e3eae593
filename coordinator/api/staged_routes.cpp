#include "coordinator/api/staged_routes.hpp"

#include <json/json.h>

#include <algorithm>
#include <array>
#include <utility>

#include "common/base/json.hpp"
#include "common/http/envelope.hpp"
#include "coordinator/api/api_row.hpp"
#include "coordinator/api/operation_requests.hpp"
#include "coordinator/api/operation_routes.hpp"
#include "coordinator/api/rebalance_routes.hpp"
#include "coordinator/operations/kinds.hpp"
#include "coordinator/reconcile/gate/staged_gate.hpp"
#include "coordinator/reconcile/reconcile.hpp"

namespace ballast::coordinator {
namespace {

namespace net = boost::asio;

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
    if (!plan.irreversible.empty()) {
        out["irreversible"] = plan.irreversible;
    }
    for (const auto& stage : stages_of(kind, goal)) {
        out["stages"].append(json_object(
            {{"name", std::string(stage.name)}, {"summary", std::string(stage.summary)}}));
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
        co_return http::error_response(422, "INVALID", "/kind: must be " + kind_names(true));
    }
    const auto plan = co_await plan_staged(parts, *wanted, std::move(request.body));
    if (!plan) {
        co_return refusal_response({.error = plan.error()});
    }
    wanted->staged = Staged{.goal = plan->prepared.goal, .stages = {}};
    co_return http::json_response(
        staged_plan_value(kind, *plan, parts.operations.book().obstacle_to(*wanted)));
}

}  // namespace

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
