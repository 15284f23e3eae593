#include "coordinator/api/migration_routes.hpp"

#include <json/json.h>

#include <algorithm>

#include "common/http/envelope.hpp"
#include "coordinator/api/api_row.hpp"
#include "coordinator/operations/restarts/next_document.hpp"
#include "coordinator/reconcile/gate/migration_gate.hpp"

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

net::awaitable<http::Response> get_comparison(ApiParts& parts, http::Request /*request*/) {
    const auto compared = co_await compare_migrated_metadata(parts);
    if (!compared) {
        co_return http::error_response(compared.error());
    }
    Json::Value out;
    out["differences"] = Json::UInt64{compared->differences};
    out["summary"] = compared->summary;
    co_return http::json_response(out);
}

}  // namespace

ApiOperation make_migration_row(ApiParts& parts) {
    return document_row(parts, "GET", "/v1/migration", get_migration, "getMigration",
                        "Returns the phase of the migration from ZooKeeper to KRaft, and the "
                        "remaining steps and blockers for each goal",
                        "Migration");
}

ApiOperation make_comparison_row(ApiParts& parts) {
    auto row = document_row(
        parts, "GET", "/v1/migration/comparison", get_comparison, "compareMigratedMetadata",
        "Compares the topics, quotas, ACLs and SCRAM users with those from before the migration",
        "MetadataComparison");
    row.refusals = {404, 409, 502};
    return row;
}

}  // namespace ballast::coordinator
