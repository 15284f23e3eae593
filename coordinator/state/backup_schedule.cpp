#include "coordinator/state/backup_schedule.hpp"

#include <fmt/format.h>
#include <json/value.h>
#include <algorithm>
#include "common/base/json.hpp"

namespace ballast {

Result<BackupSchedule> parse_backup_schedule(const Json::Value& json) {
    constexpr std::int64_t kShortestPeriod = 60;
    constexpr std::int64_t kDay = 86400;
    constexpr std::int64_t kLongestPeriod = 30 * kDay;
    constexpr std::int64_t kUsuallyKept = 14;
    constexpr std::int64_t kMostKept = 1000;
    const JsonView view(json);
    TRY_VOID(view.only({"directory", "period_seconds", "keep", "passphrase"}));
    TRY(const auto directory, view.string("directory"));
    TRY(const auto period, view.integer_or("period_seconds", kDay));
    TRY(const auto keep, view.integer_or("keep", kUsuallyKept));
    TRY(auto passphrase, view.string_or("passphrase", ""));
    TRY_VOID(check_new_passphrase(passphrase));
    if ((!directory.empty() && !directory.starts_with('/')) || directory.contains('\0')) {
        return fail(ErrorKind::invalid,
                    "/directory: must be an absolute path on the coordinator's host");
    }
    if (period < kShortestPeriod || period > kLongestPeriod) {
        return fail(ErrorKind::invalid, fmt::format("/period_seconds: must be from {} to {}",
                                                    kShortestPeriod, kLongestPeriod));
    }
    if (keep < 1 || keep > kMostKept) {
        return fail(ErrorKind::invalid, fmt::format("/keep: must be from 1 to {}", kMostKept));
    }
    return BackupSchedule{directory, std::chrono::seconds(period), static_cast<int>(keep),
                          std::move(passphrase)};
}

Result<BackupSchedule> read_backup_schedule(const ClusterFolder& folder) {
    const auto text = read_file(folder.root / kBackupScheduleFile);
    if (!text) {
        return text.error().kind == ErrorKind::not_found ? Result<BackupSchedule>()
                                                         : std::unexpected(text.error());
    }
    TRY(const auto json, parse_json(*text));
    return parse_backup_schedule(json);
}

// A file is named like demo-scheduled-2026-01-31T09_00_00Z.backup, because some file systems have
// no colons.
std::map<WallTime, std::filesystem::path> scheduled_backups(const BackupSchedule& schedule,
                                                            const std::string& cluster) {
    const auto prefix = cluster + "-scheduled-";
    std::map<WallTime, std::filesystem::path> found;
    std::error_code error;
    for (std::filesystem::directory_iterator entry(schedule.directory, error), end;
         !error && entry != end; entry.increment(error)) {
        auto name = entry->path().stem().string();
        if (entry->path().extension() != ".backup" || !name.starts_with(prefix)) {
            continue;
        }
        std::ranges::replace(name, '_', ':');
        if (const auto time = parse_rfc3339(name.substr(prefix.size()))) {
            found[*time] = entry->path();
        }
    }
    return found;
}

Result<void> write_scheduled_backup(const BackupSchedule& schedule, const Backup& backup,
                                    FileCalls& calls) {
    auto older = scheduled_backups(schedule, backup.cluster);
    older.erase(parse_rfc3339(backup.created).value_or(WallTime{}));
    auto time = backup.created;
    std::ranges::replace(time, ':', '_');
    TRY(const auto bytes, encode_backup(backup, schedule.passphrase));
    TRY_VOID(write_file_durably(
        schedule.directory / fmt::format("{}-scheduled-{}.backup", backup.cluster, time), bytes,
        kPrivateFile, calls));
    for (; std::ssize(older) >= schedule.keep; older.erase(older.begin())) {
        (void)calls.unlink(older.begin()->second);
    }
    return {};
}

}  // namespace ballast
