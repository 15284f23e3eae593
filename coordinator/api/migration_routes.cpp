#include "coordinator/api/migration_routes.hpp"

#include <json/json.h>

#include <algorithm>

#include "common/http/envelope.hpp"
#include "coordinator/api/api_row.hpp"
#include "coordinator/operations/next_document.hpp"

namespace ballast::coordinator {
namespace {

namespace net = boost::asio;

Json::Value migration_plan_value(const document::Document& present, const ClusterView& view,
                                 MigrationGoal goal) {
    const auto plan = plan_migration(present, view, goal);
    Json::Value out;
    out["steps"] = Json::Value(Json::arrayValue);
    out["refused"] = Json::Value(Json::arrayValue);
    for (const auto* const phase : plan.phases) {
        out["steps"].append(std::string(phase->what));
    }
    for (const auto& blocker : plan.refused) {
        out["refused"].append(blocker.code + ": " + blocker.message);
    }
    out["unknown"] = !plan.refused.empty() && std::ranges::all_of(plan.refused, &Blocker::unknown);
    if (plan.phases.empty() && plan.refused.empty()) {
        out["nothing_to_do"] = why_no_phase_is_left(present, goal);
    }
    return out;
}

net::awaitable<http::Response> get_migration(ApiParts& parts, http::Request /*request*/) {
    const auto present = co_await parts.document();
    if (!present) {
        co_return http::error_response(present.error());
    }
    const auto view = parts.view();
    Json::Value out;
    out["phase"] = present->controllers.migration;
    for (const auto goal : kMigrationGoals) {
        out[std::string(goal)] = migration_plan_value(*present, view ? *view : ClusterView{},
                                                      *parse_migration_goal(goal));
    }
    co_return http::json_response(out);
}

std::unexpected<Refusal> no_migration(const char* code, const char* message,
                                      std::vector<Blocker> blockers = {}) {
    return std::unexpected(Refusal{.error = {ErrorKind::refused, message, code},
                                   .blockers = std::move(blockers),
                                   .operation = {}});
}

}  // namespace

ApiOperation make_migration_row(ApiParts& parts) {
    return document_row(parts, "GET", "/v1/migration", get_migration, "getMigration",
                        "Returns the phase of the migration from ZooKeeper to KRaft, and the "
                        "remaining steps and blockers for each goal",
                        "Migration");
}

net::awaitable<std::expected<OperationRequest, Refusal>> settle_migration(
    ApiParts& parts, OperationRequest request) {
    co_await parts.catch_up();
    const auto present = co_await parts.document();
    if (!present) {
        co_return std::unexpected(Refusal{.error = present.error()});
    }
    const auto view = parts.view();
    auto plan = plan_migration(*present, *view, request.goal);
    if (plan.refused.empty() && !plan.phases.empty() && request.goal == MigrationGoal::kraft) {
        // What a roll could never do is told now, not waited for.
        auto brokers = request.work.options;
        brokers.role = RollRole::kafka;
        plan.refused = plan_roll(*view, brokers).refused;
    }
    if (!plan.refused.empty()) {
        const bool is_unknown = std::ranges::all_of(plan.refused, &Blocker::unknown);
        co_return no_migration(is_unknown ? "NOT_KNOWN" : "NOT_SAFE",
                               "the migration cannot proceed in the current cluster state",
                               plan.refused);
    }
    if (plan.phases.empty()) {
        co_return no_migration("NOTHING_TO_DO", why_no_phase_is_left(*present, request.goal));
    }
    if (plan.phases.front() == &document::kPrepared) {
        co_return no_migration(
            "NO_CONTROLLERS",
            "the cluster has no KRaft controllers yet; run `ballast migrate kraft` to add them");
    }
    set_phases(request.work, *present, plan, *view);
    co_return request;
}

}  // namespace ballast::coordinator
