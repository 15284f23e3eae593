// The backups that the coordinator writes by itself.
#pragma once

#include <json/forwards.h>
#include <functional>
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

    bool is_unencrypted() const { return !directory.empty() && passphrase.empty(); }
};

// Errors: invalid, with the member.
Result<BackupSchedule> parse_backup_schedule(const Json::Value& json);
// Only the flag `unencrypted` lets a schedule begin to write unencrypted backups to a directory.
// Errors: invalid, refused (PASSPHRASE_REQUIRED).
Result<void> check_schedule_encrypts(const BackupSchedule& wanted, const BackupSchedule& present,
                                     bool unencrypted);
// Errors: invalid, io.
Result<BackupSchedule> read_backup_schedule(const ClusterFolder& folder);

// The functions below give up on a directory that hangs after a few seconds.

// Errors: refused.
Result<void> check_backup_directory(const std::filesystem::path& directory,
                                    const ClusterFolder& folder);

// This cluster's scheduled backups by their times. Other files in the directory do not count.
using ScheduledBackups = std::map<WallTime, std::filesystem::path>;
// Errors: io.
Result<ScheduledBackups> scheduled_backups(const BackupSchedule& schedule,
                                           const std::string& cluster);

// What the coordinator knows about the last backup that it wrote.
struct WrittenBackup {
    std::filesystem::path file = {};
    std::string checksum = {};
    std::int64_t size = 0;
    std::string state = {};  // the essential_state() that it contains
};
// It is empty if there is no readable record, so that a new backup is written.
WrittenBackup read_written_backup(const ClusterFolder& folder);
// Errors: io.
Result<void> record_written_backup(const ClusterFolder& folder, const WrittenBackup& written);

// Returns a digest of the configuration, members, hosts, CA, passwords, users and tokens, and of
// the schedule. Errors: io.
Result<std::string> essential_state(const ClusterFolder& folder);

// Reads the file back. Errors: not_found, io, invalid.
Result<void> verify_backup(const WrittenBackup& written);

// Deletes older backups only after the new one is durable and was read back. If that ends after the
// deadline, it still counts, so `record` must own what it uses. Errors: io, invalid.
Result<void> write_scheduled_backup(const BackupSchedule& schedule, const Backup& backup,
                                    FileCalls& calls = system_files(),
                                    const std::function<Result<void>(WrittenBackup)>& record = {});

}  // namespace ballast
