#include "coordinator/reconcile/irreversible.hpp"

#include <fmt/format.h>

#include "common/base/advice.hpp"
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
        return finalizes ? "This stops ZooKeeper. The migration cannot be reverted afterwards."
                         : "";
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
    return goal.role == Role::controller && is_combined(present)
               ? "The cluster cannot return to combined mode afterwards."
               : "";
}

Result<void> check_reversible_or_accepted(const OperationRequest& request,
                                          const document::Document& present) {
    // The consent to an operation covers its stages.
    if (request.accepts_irreversible || !request.parent.empty()) {
        return {};
    }
    const Goal phases{.step = request.goal == MigrationGoal::finalize ? "finalize" : ""};
    auto effect = irreversible_effect(request.work.kind,
                                      request.staged ? request.staged->goal : phases, present);
    if (effect.empty()) {
        return {};
    }
    effect.pop_back();
    return std::unexpected(lifted_by(
        {ErrorKind::refused, "this change cannot be undone (" + effect + ")", "IRREVERSIBLE"},
        "accept_irreversible"));
}

}  // namespace ballast::coordinator
