#include "coordinator/reconcile/irreversible.hpp"

#include <fmt/format.h>

#include "common/base/text.hpp"
#include "common/document/members.hpp"
#include "common/document/migration.hpp"

namespace ballast::coordinator {

std::string irreversible_effect(OperationKind kind, const Goal& goal,
                                const document::Document& present) {
    if (kind == OperationKind::finalize_upgrade) {
        return "Kafka cannot be downgraded to an older minor version afterwards.";
    }
    if (kind == OperationKind::kraft_migration || kind == OperationKind::migrate) {
        const bool finalizes = parse_migration_goal(goal.step) == MigrationGoal::finalize &&
                               has_zookeeper(present) &&
                               present.controllers.migration != document::kFinalized.name;
        return finalizes ? kStopsZooKeeper : "";
    }
    if (kind == OperationKind::rotate_ca && goal.step == "forget") {
        return kForgetsAuthority;
    }
    if (kind != OperationKind::scale) {
        return {};
    }
    if (goal.purge && !goal.leaving.empty()) {
        return fmt::format("This permanently deletes the data of {}.", join(goal.leaving, ", "));
    }
    return goal.role == Role::controller && is_combined(present) ? kLeavesCombinedMode : "";
}

guard::Effects irreversible_effects(const OperationRequest& request,
                                    const document::Document& present) {
    const Goal phases{.step = request.goal == MigrationGoal::finalize ? "finalize" : ""};
    return guard::irreversible_effects(irreversible_effect(
        request.work.kind, request.staged ? request.staged->goal : phases, present));
}

}  // namespace ballast::coordinator
