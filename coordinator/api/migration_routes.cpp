#include "coordinator/api/migration_routes.hpp"

#include <json/json.h>

#include <algorithm>

#include "coordinator/api/api_row.hpp"
#include "coordinator/api/json_parts.hpp"
#include "coordinator/operations/restarts/next_document.hpp"
#include "coordinator/reconcile/gate/migration_gate.hpp"

namespace ballast::coordinator {
namespace {

api::MigrationPlan migration_message(const document::Document& present, const ClusterView& view,
                                     MigrationGoal goal) {
    const auto plan = plan_migration(present, view, goal);
    api::MigrationPlan out{.unknown = !plan.refused.empty() &&
                                      std::ranges::all_of(plan.refused, &Blocker::unknown)};
    for (const auto* const phase : plan.phases) {
        out.steps.emplace_back(phase->what);
    }
    for (const auto& blocker : plan.refused) {
        out.refused.push_back(blocker.code + ": " + blocker.message);
    }
    if (plan.phases.empty() && plan.refused.empty()) {
        out.nothing_to_do = why_no_phase_is_left(present, goal);
    }
    return out;
}

RowAnswer get_migration(ApiParts& parts, http::Request /*request*/) {
    CO_TRY(const auto present, co_await parts.document());
    const auto view = parts.view();
    const auto plan = [&](MigrationGoal goal) {
        return migration_message(present, view ? *view : ClusterView{}, goal);
    };
    co_return message_response(api::Migration{.phase = present.controllers.migration,
                                              .kraft = plan(MigrationGoal::kraft),
                                              .revert = plan(MigrationGoal::revert),
                                              .finalize = plan(MigrationGoal::finalize)});
}

RowAnswer get_comparison(ApiParts& parts, http::Request /*request*/) {
    CO_TRY(const auto compared, co_await compare_migrated_metadata(parts));
    co_return message_response(
        api::MetadataComparison{as_count(compared.differences), compared.summary});
}

}  // namespace

ApiOperation make_migration_row(ApiParts& parts) {
    return document_row(parts, "GET", "/v1/migration", answering<get_migration>, "getMigration",
                        "Returns the phase of the migration from ZooKeeper to KRaft, and the "
                        "remaining steps and blockers for each goal",
                        "Migration");
}

ApiOperation make_comparison_row(ApiParts& parts) {
    auto row = document_row(
        parts, "GET", "/v1/migration/comparison", answering<get_comparison>,
        "compareMigratedMetadata",
        "Compares the topics, quotas, ACLs and SCRAM users with those from before the migration",
        "MetadataComparison");
    row.refusals = {404, 409, 502};
    return row;
}

}  // namespace ballast::coordinator
