// Reads and sets the schedule of the coordinator's backups.
#include <fmt/format.h>
#include <unistd.h>
#include "common/base/json.hpp"
#include "common/base/units.hpp"
#include "coordinator/admin/admin_route.hpp"
#include "coordinator/admin/certificates/rotation.hpp"
#include "coordinator/state/backup_schedule.hpp"
#include "coordinator/state/owned_files.hpp"

namespace ballast {
namespace {

Result<AdminAnswer> get_backup_schedule(const AdminCluster& cluster,
                                        const AdminRequest& /*request*/) {
    TRY(const auto schedule, read_backup_schedule(cluster.folder));
    Json::Value out;
    out["directory"] = schedule.directory.string();
    out["period_seconds"] = Json::Int64{schedule.period.count()};
    out["keep"] = schedule.keep;
    out["encrypted"] = !schedule.passphrase.empty();
    out["backups"] = Json::arrayValue;
    for (const auto& [time, file] : scheduled_backups(schedule, cluster.name)) {
        out["backups"].append(file.string());
    }
    return AdminAnswer{.body = std::move(out)};
}

// A missing directory is not created, because it is often a file system that is not mounted.
Result<void> check_backup_directory(const std::filesystem::path& directory,
                                    const ClusterFolder& folder) {
    if (runs_in_pods(folder)) {
        return fail(
            ErrorKind::refused,
            "in Kubernetes, back up the coordinator's Secrets and ConfigMaps with your usual tool",
            "RUNS_IN_KUBERNETES");
    }
    if ((canonical_folder(directory) / "")
            .string()
            .starts_with((canonical_folder(folder.root) / "").string())) {
        return fail(
            ErrorKind::refused,
            directory.string() +
                " is inside the cluster directory and would be lost with it; choose another place");
    }
    if (::access((directory / ".").c_str(), W_OK) != 0) {
        return fail(
            ErrorKind::refused,
            system_error("the coordinator cannot write to " + directory.string(), errno).message +
                "; create that directory on its host, for the user that it runs as");
    }
    return {};
}

Result<AdminAnswer> put_backup_schedule(const AdminCluster& cluster, const AdminRequest& request) {
    TRY(const auto schedule, parse_backup_schedule(request.body));
    if (!schedule.directory.empty()) {
        TRY_VOID(check_backup_directory(schedule.directory, cluster.folder));
    }
    {
        TRY(const auto lock, lock_state(cluster.folder));
        TRY_VOID(
            store_private_file(cluster.folder.root / kBackupScheduleFile, to_json(request.body)));
    }
    TRY(auto answer, get_backup_schedule(cluster, request));
    answer.event = schedule.directory.empty()
                       ? "turned scheduled backups off"
                       : fmt::format("scheduled a backup to {} every {}",
                                     schedule.directory.string(), format_duration(schedule.period));
    return answer;
}

}  // namespace

std::vector<AdminRoute> backup_routes() {
    auto read = admin_route("GET", "/v1/backup-schedule", get_backup_schedule, "getBackupSchedule",
                            "Returns the schedule of the coordinator's backups, and their files",
                            "BackupSchedule");
    auto write = admin_route("PUT", "/v1/backup-schedule", put_backup_schedule, "setBackupSchedule",
                             "Replaces the schedule of the coordinator's backups", "BackupSchedule",
                             "BackupScheduleRequest");
    write.api.session_refusal = coordinator::kSessionGetsNoCredential;
    read.needs_coordinator_state = write.needs_coordinator_state = true;
    return {std::move(read), std::move(write)};
}

}  // namespace ballast
