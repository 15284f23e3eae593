// Reads and sets the schedule of the coordinator's backups.
#include <fmt/format.h>
#include "common/base/json.hpp"
#include "common/base/json_null.hpp"
#include "common/base/units.hpp"
#include "coordinator/admin/admin_route.hpp"
#include "coordinator/contract/messages.hpp"
#include "coordinator/state/backup_schedule.hpp"
#include "coordinator/state/cluster_site.hpp"
#include "coordinator/state/owned_files.hpp"

namespace ballast {
namespace {

Result<AdminAnswer> get_backup_schedule(const AdminCluster& cluster,
                                        const AdminRequest& /*request*/) {
    TRY(const auto schedule, read_backup_schedule(cluster.folder));
    const auto listed = scheduled_backups(schedule, cluster.name);
    api::BackupSchedule out{.directory = schedule.directory.string(),
                            .period_seconds = schedule.period.count(),
                            .keep = schedule.keep,
                            .encrypted = !schedule.passphrase.empty(),
                            .problem = listed ? "" : listed.error().message};
    const auto written = read_written_backup(cluster.folder);
    bool has_last = false;
    for (const auto& [time, file] : listed.value_or(ScheduledBackups())) {
        out.backups.push_back(file.string());
        has_last |= file == written.file && SystemClock().wall() - time < schedule.period;
    }
    out.current = has_last && essential_state(cluster.folder) == written.state;
    return AdminAnswer{api::write(out)};
}

Result<AdminAnswer> put_backup_schedule(const AdminCluster& cluster, const AdminRequest& request) {
    TRY(const bool unencrypted, JsonView(request.body).boolean_or("unencrypted", false));
    // The flag is a consent for this request alone, and no member of the stored schedule.
    auto stored = request.body;
    stored.removeMember("unencrypted");
    TRY(const auto schedule, parse_backup_schedule(stored));
    if (!schedule.directory.empty()) {
        if (runs_in_pods(cluster.folder)) {
            return fail(ErrorKind::refused,
                        "in Kubernetes, back up the coordinator's Secrets and ConfigMaps with your "
                        "usual tool",
                        "RUNS_IN_KUBERNETES");
        }
        TRY_VOID(check_backup_directory(schedule.directory, cluster.folder));
    }
    {
        TRY(const auto lock, lock_state(cluster.folder));
        TRY_VOID(check_schedule_encrypts(
            schedule, read_backup_schedule(cluster.folder).value_or(BackupSchedule{}),
            unencrypted));
        TRY_VOID(store_private_file(cluster.folder.root / kBackupScheduleFile, to_json(stored)));
    }
    TRY(auto answer, get_backup_schedule(cluster, request));
    if (schedule.is_unencrypted() && is_null_member(request.body, "passphrase")) {
        answer.body["warnings"].append(
            "/passphrase is null, so the backups, which contain the CA key, are not encrypted");
    }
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
