// Takes the nodes of one host out of service until somebody ends the maintenance. Pure.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "coordinator/operations/journal/maintenance_marks.hpp"
#include "coordinator/reconcile/stage.hpp"

namespace ballast::coordinator {

inline constexpr std::string_view kStopForMaintenance = "stop-for-maintenance";
inline constexpr std::string_view kStartAfterMaintenance = "start-after-maintenance";
inline constexpr std::string_view kElectOwnLeaders = "elect-own-leaders";
inline constexpr std::string_view kEndDrain = "end-drain";  // It names the drain, not a node.

// In this stage, the host may be switched off, unless somebody has started one of its nodes.
inline constexpr std::string_view kAwaitEndStage = "await-end";
inline constexpr const char* kMaySwitchOff = "MAY_SWITCH_OFF";
inline constexpr const char* kNodeStarted = "NODE_STARTED";

// The code of a refusal that passes by itself, unlike NOT_SAFE.
inline constexpr const char* kCannotSpareYet = "CANNOT_SPARE_YET";

// `nodes` are all nodes of the host. Errors: refused (kCannotSpareYet, NOT_SAFE).
Result<Goal> maintenance_goal(const ClusterView& view, const std::string& host,
                              const std::vector<std::string>& nodes, const StopPolicy& policy);

// Returns why a maintenance must wait for another host, whatever the partitions could spare.
std::optional<std::string> other_host_in_the_way(const ClusterView& view, const OperationBook& book,
                                                 const std::string& host);

// Whether a start has undone itself, so that the cluster can be repaired, and should begin again.
bool is_queued_again(const Operation& operation);

// What remains of the maintenance if it is cancelled now.
std::string cancel_consequence(const Staged& staged);

// The goal that undoes what a cancelled or forgotten maintenance has left. Errors: refused
// (NOTHING_TO_DO, kCannotSpareYet).
Result<Goal> leftover_goal(const ClusterView& view, const OperationBook& book,
                           const std::string& host, const std::vector<std::string>& nodes);

struct MaintenanceRepeat {
    std::string by;
    bool ends = false;
    guard::Consent consent = {};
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

// As CoordinatorState::in_maintenance.
std::map<std::string, std::string> nodes_in_maintenance(const OperationBook& book);
std::vector<Notice> maintenance_notices(const OperationBook& book, WallTime now);

}  // namespace ballast::coordinator
