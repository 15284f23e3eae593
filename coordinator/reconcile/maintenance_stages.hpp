// Takes the nodes of one host out of service until somebody ends the maintenance. Pure.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "coordinator/operations/maintenance_marks.hpp"
#include "coordinator/reconcile/stage.hpp"

namespace ballast::coordinator {

inline constexpr std::string_view kStopForMaintenance = "stop-for-maintenance";
inline constexpr std::string_view kStartAfterMaintenance = "start-after-maintenance";
inline constexpr std::string_view kElectOwnLeaders = "elect-own-leaders";
inline constexpr std::string_view kEndDrain = "end-drain";  // It names the drain, not a node.

// The code of a refusal that passes by itself, unlike NOT_SAFE.
inline constexpr const char* kCannotSpareYet = "CANNOT_SPARE_YET";

// The reason that the agents store for the stop.
std::string maintenance_reason(const std::string& host);

// `nodes` are all nodes of the host. Errors: refused (kCannotSpareYet, NOT_SAFE).
Result<Goal> maintenance_goal(const ClusterView& view, const std::string& host,
                              const std::vector<std::string>& nodes, bool allow_unavailable);

// The goal that undoes what a cancelled or forgotten maintenance has left. Errors: refused
// (NOTHING_TO_DO, kCannotSpareYet).
Result<Goal> leftover_goal(const ClusterView& view, const OperationBook& book,
                           const std::string& host, const std::vector<std::string>& nodes);

struct MaintenanceRepeat {
    std::string by;
    bool ends = false;
    bool allow_unavailable = false;
};
// Applies a later command to an unfinished maintenance, before that is resumed.
void repeat_maintenance(Operation& operation, const MaintenanceRepeat& repeat, WallTime now);

// The newest maintenance of the host, or null.
const Operation* last_maintenance(const OperationBook& book, const std::string& host);

struct MaintenanceStatus {
    std::string state;  // waiting, stopping, ready, starting, ended or failed
    std::string message;
};
MaintenanceStatus maintenance_status(const Operation& operation);

std::vector<Notice> maintenance_notices(const OperationBook& book, WallTime now);

}  // namespace ballast::coordinator
