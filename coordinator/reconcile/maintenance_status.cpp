// What the API and `health` say about maintenances.
#include <fmt/format.h>

#include <ranges>

#include "common/base/text.hpp"
#include "coordinator/model/recent_time.hpp"
#include "coordinator/reconcile/maintenance_stages.hpp"

namespace ballast::coordinator {

const Operation* last_maintenance(const OperationBook& book, const std::string& host) {
    for (const auto& operation : std::views::reverse(book.all())) {
        if (operation.work.kind == OperationKind::maintenance &&
            operation.staged->goal.host == host) {
            return &operation;
        }
    }
    return nullptr;
}

MaintenanceStatus maintenance_status(const Operation& operation) {
    const auto& goal = operation.staged->goal;
    const auto* const stage = operation.staged->current();
    if (stage == nullptr) {
        auto message = fmt::format("the maintenance of host {} has ended", goal.host);
        for (const auto& earlier : operation.staged->stages) {
            for (const auto& warning : earlier.items) {
                message += "; warning: " + warning;
            }
        }
        return {"ended", message};
    }
    if (is_queued_again(operation)) {
        return {"waiting", fmt::format("{}: {}", operation.id, operation.message)};
    }
    if (operation.state != OperationState::running) {
        return {
            "failed",
            fmt::format("{} is {}: {}; `ballast maintenance end {}` returns the host to service",
                        operation.id, to_lower(to_string(operation.state)), operation.message,
                        goal.host)};
    }
    if (goal.step == kMaintenanceEnds) {
        return {"starting", stage->name == kAwaitEndStage ? "" : stage->message};
    }
    return {stage->code == kMaySwitchOff  ? "ready"
            : stage->code == kNodeStarted ? "failed"
                                          : "stopping",
            stage->message};
}

std::map<std::string, std::string> nodes_in_maintenance(const OperationBook& book) {
    std::map<std::string, std::string> hosts;
    for (const auto& operation : book.all()) {
        if (operation.work.kind == OperationKind::maintenance && !is_over(operation.state) &&
            operation.staged->goal.step != kMaintenanceEnds) {
            for (const auto& node : operation.staged->goal.nodes) {
                hosts[node] = operation.staged->goal.host;
            }
        }
    }
    return hosts;
}

std::vector<Notice> maintenance_notices(const OperationBook& book, WallTime now) {
    constexpr std::chrono::hours kUsualMaintenance{2};
    std::vector<Notice> notices;
    for (const auto& operation : book.all()) {
        const auto* const stage = operation.staged ? operation.staged->current() : nullptr;
        if (operation.work.kind != OperationKind::maintenance || is_over(operation.state) ||
            stage == nullptr) {
            continue;
        }
        const auto& host = operation.staged->goal.host;
        const auto subject =
            fmt::format("host {} has been in maintenance since {} ({}, by {})", host,
                        to_rfc3339(operation.created), operation.id, operation.by);
        auto& notice = notices.emplace_back(
            Notice{.code = "HOST_IN_MAINTENANCE",
                   .message = subject + ", and other operations wait",
                   .next_step = fmt::format("run `ballast maintenance end {}`; if the host does "
                                            "not return, run `ballast operations cancel {}`",
                                            host, operation.id),
                   .degrades = !is_recent(operation.created, now, kUsualMaintenance)});
        if (stage->code == kMaintenanceStalled) {
            notice.message = subject + ", and its end makes no progress";
            notice.next_step = stage->message;
            notice.degrades = true;
        } else if (stage->code == kNodeStarted) {
            notice.message = fmt::format("{}, but {}", subject, stage->message);
            notice.next_step = fmt::format("run `ballast maintenance end {}`", host);
            notice.degrades = true;
        } else if (operation.staged->goal.step == kMaintenanceEnds && acts(operation.state)) {
            notice.message = subject + ", and other operations wait until it has ended";
            notice.next_step = fmt::format(
                "the end was requested, and `ballast operations explain {0}` shows what it waits "
                "for; if the host does not return, run `ballast operations cancel {0}`",
                operation.id);
        }
    }
    return notices;
}

}  // namespace ballast::coordinator
