#include "coordinator/api/staged_routes.hpp"

#include <json/json.h>

#include <fmt/format.h>
#include <algorithm>
#include <array>
#include <utility>

#include "common/base/advice.hpp"
#include "common/base/json.hpp"
#include "common/http/envelope.hpp"
#include "coordinator/api/api_row.hpp"
#include "coordinator/api/operation_requests.hpp"
#include "coordinator/api/operation_routes.hpp"
#include "coordinator/api/rebalance_routes.hpp"
#include "coordinator/operations/kinds.hpp"
#include "coordinator/plan/changes/migration.hpp"
#include "coordinator/preview/plan_previews.hpp"
#include "coordinator/reconcile/gate/gate_preview.hpp"
#include "coordinator/reconcile/gate/migration_gate.hpp"
#include "coordinator/reconcile/gate/rebalance_gate.hpp"
#include "coordinator/reconcile/gate/staged_gate.hpp"
#include "coordinator/reconcile/reconcile.hpp"
#include "coordinator/reconcile/replace_stages.hpp"

namespace ballast::coordinator {
namespace {

namespace net = boost::asio;

net::awaitable<http::Response> post_staged_plan(ApiParts& parts, http::Request request) {
    auto wanted = parse_operation_request(request.body);
    if (!wanted) {
        co_return wanted.error();
    }
    const auto kind = wanted->work.kind;
    if (!has_stages(kind)) {
        co_return http::error_response(
            422, "INVALID",
            "/kind: must be " + kind_names(true) +
                "; POST /v1/plan plans a roll, and docs/api.md names the other routes");
    }
    wanted->is_session = request.peer.is_session;
    auto answer = co_await staged_plan_answer(parts, *std::move(wanted), request.body);
    if (!answer) {
        co_return refusal_response({.error = answer.error()});
    }
    add_effects(answer->preview.edit(), guard::irreversible_effects(*answer->irreversible));
    co_return message_response(*answer);
}

net::awaitable<void> add_migration(ApiParts& parts, MigrationGoal goal, Preview& preview) {
    const auto present = co_await parts.document();
    if (!present) {
        add_objection(preview, present.error());
        co_return;
    }
    PreviewTable phases{{"Phase of the migration"}};
    for (const auto* const phase : plan_migration(*present, *parts.view(), goal).phases) {
        phases.rows.push_back({std::string(phase->what)});
    }
    if (!phases.rows.empty()) {
        preview.tables.push_back(std::move(phases));
    }
    if (goal == MigrationGoal::finalize) {
        if (const auto compared = co_await compare_migrated_metadata(parts)) {
            (compared->differences == 0 ? preview.notes : preview.warnings)
                .push_back(compared->summary);
        }
    }
}

// The sentence says what the operation is for, where its stages do not.
void add_purpose(OperationKind kind, const Goal& goal, Preview& preview) {
    if (kind == OperationKind::replace_node) {
        preview.object = goal.nodes.front();
        preview.summary.push_back(fmt::format(
            fmt::runtime(
                goal.step == kReplaceVote
                    ? "{} is running and ready, so nothing is rebuilt. This only restores its "
                      "place among the voters, if it has lost that with a disk."
                    : "This replaces {} after it has lost a disk. It erases nothing: the node "
                      "keeps what is "
                      "on its disks, and copies what is missing from the other nodes."),
            preview.object));
    } else if (kind == OperationKind::empty_log_dir) {
        preview.object = "log directory " + goal.log_dir;
    } else if (kind == OperationKind::rotate_ca) {
        preview.summary.push_back(
            goal.step == "trust"
                ? "This is step 1 of 3. Afterwards, add the new CA to the clients' truststores."
            : goal.step == "sign"
                ? "This is step 2 of 3. Afterwards, reissue the client certificates."
                : "This is step 3 of 3.");
        if (goal.step == "sign") {
            preview.warnings.emplace_back(
                "clients that do not trust the new CA yet can no longer connect");
        }
    }
}

}  // namespace

net::awaitable<Result<api::StagedPlan>> staged_plan_answer(ApiParts& parts, OperationRequest wanted,
                                                           std::string body) {
    const auto kind = wanted.work.kind;
    CO_TRY(auto plan, co_await plan_staged(parts, wanted, body));
    auto& goal = plan.prepared.goal;
    goal.configures = !wanted.rest.configuration.empty();
    wanted.staged = Staged{.goal = goal, .stages = {}};
    constexpr std::array<const char*, 3> kControls{"coordinator", "bundles", "chart"};
    auto answer = plan_message(kind, plan.prepared);
    answer.node_control = kControls.at(static_cast<std::size_t>(plan.control));
    if (const auto* const other = parts.operations.book().obstacle_to(wanted)) {
        answer.blocked_by = other->id;
    }
    answer.irreversible = api::if_any(plan.prepared.refusal ? "" : plan.irreversible);
    auto preview = staged_preview(answer);
    if (!plan.prepared.refusal) {
        add_purpose(kind, goal, preview);
        if (const auto to = parse_migration_goal(goal.step);
            to && kind == OperationKind::kraft_migration) {
            co_await add_migration(parts, *to, preview);
        }
    }
    if (plan.moves && !plan.prepared.refusal) {
        add_part(preview,
                 rebalance_preview(co_await rebalance_answer(parts, *plan.moves, goal.log_dir)));
    }
    add_obstacles(parts, wanted, body, preview);
    answer.preview = std::move(preview);
    co_return answer;
}

ApiOperation make_staged_plan_row(ApiParts& parts) {
    auto row = api_row(parts, "POST", "/v1/plan/operation", post_staged_plan, "planOperation",
                       "Plans an operation that has stages, such as scaling, without starting it",
                       "StagedPlan");
    row.route.only_reads = true;
    row.body = "StagedRequest";
    row.refusals = {409, 502};
    return row;
}

}  // namespace ballast::coordinator
