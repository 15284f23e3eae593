#include "coordinator/reconcile/irreversible.hpp"

#include <gmock/gmock.h>

#include "common/document/migration.hpp"

namespace ballast::coordinator::test {
namespace {

Result<void> check_reversible_or_accepted(const OperationRequest& request,
                                          const document::Document& present) {
    return guard::check_risks(irreversible_effects(request, present), request.consent);
}

TEST(IrreversibleOperations, NeedAConsentAndNoOthersDo) {
    using enum OperationKind;
    const auto combined = document::new_document("4.4.0");
    auto dedicated = combined;
    dedicated.controllers.replicas = 3;
    auto migrating = document::new_document("3.9.2");
    migrating.controllers.replicas = 3;
    migrating.controllers.migration = document::kMoved.name;
    auto finalized = migrating;
    finalized.controllers.migration = document::kFinalized.name;
    struct Row {
        OperationKind kind;
        Goal goal;
        document::Document present;
        bool needs_consent;
    };
    const std::vector<Row> rows{{finalize_upgrade, {}, combined, true},
                                {scale, {.leaving = {"kafka-3"}, .purge = true}, combined, true},
                                {scale, {.leaving = {"kafka-3"}}, combined, false},
                                {scale, {.joining = {"kafka-3"}, .purge = true}, combined, false},
                                {scale, {.role = Role::controller}, combined, true},
                                {scale, {.role = Role::controller}, dedicated, false},
                                {kraft_migration, {.step = "finalize"}, migrating, true},
                                {kraft_migration, {.step = "finalize"}, finalized, false},
                                {kraft_migration,
                                 {.leaving = {"controller-100"}, .purge = true, .step = "revert"},
                                 migrating,
                                 false},
                                {rotate_ca, {.step = "sign"}, combined, false},
                                {rotate_ca, {.step = "forget"}, combined, true},
                                {rotate_password, {}, combined, false}};
    for (const auto& row : rows) {
        SCOPED_TRACE(&row - rows.data());
        OperationRequest request{.work = {.kind = row.kind}, .staged = Staged{.goal = row.goal}};
        const auto checked = check_reversible_or_accepted(request, row.present);
        EXPECT_EQ(checked ? "" : checked.error().code, row.needs_consent ? "IRREVERSIBLE" : "");
        request.consent.irreversible = true;
        EXPECT_TRUE(check_reversible_or_accepted(request, row.present));
    }
    OperationRequest phases{.work = {.kind = migrate}, .goal = MigrationGoal::finalize};
    EXPECT_FALSE(check_reversible_or_accepted(phases, migrating));
}

}  // namespace
}  // namespace ballast::coordinator::test
