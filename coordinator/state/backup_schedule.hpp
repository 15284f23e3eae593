// The backups that the coordinator writes by itself.
#pragma once

#include <json/forwards.h>
#include <optional>
#include <vector>
#include "common/base/clock.hpp"
#include "coordinator/state/backup_file.hpp"

namespace ballast {

// It has the passphrase, so it is kept and moved with the keys.
inline constexpr const char* kBackupScheduleFile = "pki/backup-schedule.json";

struct BackupSchedule {
    std::filesystem::path directory;  // Backups are off if it is empty.
    std::chrono::seconds period{0};
    int keep = 0;
    std::string passphrase;
};

// Errors: invalid, with the member.
Result<BackupSchedule> parse_backup_schedule(const Json::Value& json);
// Errors: invalid, io.
Result<BackupSchedule> read_backup_schedule(const ClusterFolder& folder);

// Returns this cluster's scheduled backups by their times. Other files in the directory do not
// count.
std::map<WallTime, std::filesystem::path> scheduled_backups(const BackupSchedule& schedule,
                                                            const std::string& cluster);
// Deletes the oldest backups only after the new one is durable. Errors: io.
Result<void> write_scheduled_backup(const BackupSchedule& schedule, const Backup& backup,
                                    FileCalls& calls = system_files());

}  // namespace ballast
