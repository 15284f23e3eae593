#include "coordinator/state/backup_schedule.hpp"

#include <fmt/format.h>
#include <json/value.h>
#include <unistd.h>
#include <algorithm>
#include "common/base/bytes.hpp"
#include "common/base/json.hpp"
#include "coordinator/state/declarations_file.hpp"
#include "coordinator/state/foreign_directory.hpp"
#include "coordinator/state/owned_files.hpp"

namespace ballast {
namespace {

constexpr std::chrono::seconds kDirectoryAnswers{3};

// Allows for a file system that transfers 1 MiB per second.
std::chrono::seconds transfer_limit(std::int64_t bytes) {
    constexpr std::int64_t kBytesPerSecond = std::int64_t{1024} * 1024;
    return std::chrono::seconds{10 + (bytes / kBytesPerSecond)};
}

std::filesystem::path written_backup_file(const ClusterFolder& folder) {
    return folder.coordinator().run() / "last-backup.json";
}

// A file is named like demo-scheduled-2026-01-31T09_00_00Z.backup, because some file systems have
// no colons.
Result<ScheduledBackups> list_backups(const std::filesystem::path& directory,
                                      const std::string& cluster) {
    const auto prefix = cluster + "-scheduled-";
    ScheduledBackups found;
    std::error_code error;
    for (std::filesystem::directory_iterator entry(directory, error), end; !error && entry != end;
         entry.increment(error)) {
        auto name = entry->path().stem().string();
        if (entry->path().extension() != ".backup" || !name.starts_with(prefix)) {
            continue;
        }
        std::ranges::replace(name, '_', ':');
        if (const auto time = parse_rfc3339(name.substr(prefix.size()))) {
            found[*time] = entry->path();
        }
    }
    if (error) {
        return std::unexpected(system_error("cannot read " + directory.string(), error.value()));
    }
    return found;
}

// Backups within one period of their predecessor go first, so that a burst of changes does not push
// out the history. The last of `older` has the state before the latest change, and goes last.
ScheduledBackups::const_iterator least_needed(const ScheduledBackups& older,
                                              std::chrono::seconds period) {
    const auto last = std::prev(older.end());
    const auto close = std::adjacent_find(
        older.begin(), last,
        [&](const auto& one, const auto& next) { return next.first - one.first < period; });
    return close == last ? older.begin() : std::next(close);
}

}  // namespace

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

Result<void> check_schedule_encrypts(const BackupSchedule& wanted, const BackupSchedule& present,
                                     bool unencrypted) {
    if (unencrypted && !wanted.passphrase.empty()) {
        return fail(ErrorKind::invalid, "/unencrypted: must not be true beside a passphrase");
    }
    if (!wanted.is_unencrypted() || unencrypted ||
        (present.is_unencrypted() && present.directory / "" == wanted.directory / "")) {
        return {};
    }
    return fail(
        ErrorKind::refused,
        "backups contain the CA key, passwords and API tokens: encrypt them with "
        "--passphrase-file, or pass --unencrypted (`passphrase` or `unencrypted` in the API)",
        "PASSPHRASE_REQUIRED");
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

// A missing directory is not created, because it is often a file system that is not mounted.
Result<void> check_backup_directory(const std::filesystem::path& directory,
                                    const ClusterFolder& folder) {
    const auto own = (canonical_folder(folder.root) / "").string();
    auto usable =
        ask_directory(directory / "", kDirectoryAnswers, [directory, own]() -> Result<void> {
            if ((canonical_folder(directory) / "").string().starts_with(own)) {
                return fail(ErrorKind::refused, directory.string() +
                                                    " is inside the cluster directory and would be "
                                                    "lost with it; choose another place");
            }
            if (::access((directory / ".").c_str(), W_OK) != 0) {
                return fail(
                    ErrorKind::refused,
                    system_error("the coordinator cannot write to " + directory.string(), errno)
                            .message +
                        "; create that directory on its host, for the user that it runs as");
            }
            return {};
        });
    return usable ? usable : fail(ErrorKind::refused, usable.error().message);
}

Result<ScheduledBackups> scheduled_backups(const BackupSchedule& schedule,
                                           const std::string& cluster) {
    if (schedule.directory.empty()) {
        return {};
    }
    return ask_directory(
        schedule.directory / "", kDirectoryAnswers,
        [directory = schedule.directory, cluster] { return list_backups(directory, cluster); });
}

WrittenBackup read_written_backup(const ClusterFolder& folder) {
    const auto root =
        parse_json(read_file(written_backup_file(folder)).value_or("")).value_or(Json::objectValue);
    const JsonView view(root);
    return {.file = view.string("file").value_or(""),
            .checksum = view.string("checksum").value_or(""),
            .size = view.integer("size").value_or(0),
            .state = view.string("state").value_or("")};
}

Result<void> record_written_backup(const ClusterFolder& folder, const WrittenBackup& written) {
    Json::Value root;
    root["file"] = written.file.string();
    root["checksum"] = written.checksum;
    root["size"] = Json::Int64{written.size};
    root["state"] = written.state;
    return store_private_file(written_backup_file(folder), to_json(root));
}

Result<std::string> essential_state(const ClusterFolder& folder) {
    TRY(auto files, read_state_files(folder, {"pki/", "users/", "hosts/"}));
    std::erase_if(files, [](const auto& file) { return !is_owned_file(file.first); });
    for (const auto* path :
         {file_name::kDocument, file_name::kNodes, "coordinator/token", kDeclarationsFile}) {
        files[path] = read_file(folder.root / path, kMostStateBytes).value_or("");
    }
    std::string digests;
    for (const auto& [path, content] : files) {
        digests += path + sha256_hex(content);
    }
    return sha256_hex(digests);
}

Result<void> verify_backup(const WrittenBackup& written) {
    TRY(const auto bytes,
        ask_directory(written.file.parent_path() / "", transfer_limit(written.size),
                      [file = written.file] { return read_file(file, kLargestBackup); }));
    return sha256_hex(bytes) == written.checksum
               ? Result<void>()
               : fail(ErrorKind::invalid, written.file.string() + " is damaged");
}

Result<void> write_scheduled_backup(const BackupSchedule& schedule, const Backup& backup,
                                    FileCalls& calls,
                                    const std::function<Result<void>(WrittenBackup)>& record) {
    TRY(auto older, scheduled_backups(schedule, backup.cluster));
    older.erase(parse_rfc3339(backup.created).value_or(WallTime{}));
    auto time = backup.created;
    std::ranges::replace(time, ':', '_');
    TRY(auto bytes, encode_backup(backup, schedule.passphrase));
    const auto directory = schedule.directory / "";
    const WrittenBackup written{
        .file = directory / fmt::format("{}-scheduled-{}.backup", backup.cluster, time),
        .checksum = sha256_hex(bytes),
        .size = std::ssize(bytes)};
    std::vector<std::filesystem::path> surplus;
    while (std::ssize(older) >= schedule.keep) {
        surplus.push_back(older.extract(least_needed(older, schedule.period)).mapped());
    }
    auto store = [written, surplus, record, bytes = std::move(bytes), &calls]() -> Result<void> {
        TRY_VOID(write_file_durably(written.file, bytes, kPrivateFile, calls));
        if (read_file(written.file, kLargestBackup) != bytes) {
            (void)calls.unlink(written.file);
            return fail(ErrorKind::io, written.file.string() + " could not be read back intact");
        }
        for (const auto& file : surplus) {
            (void)calls.unlink(file);
        }
        return record ? record(written) : Result<void>();
    };
    return ask_directory(directory, transfer_limit(written.size), std::move(store));
}

}  // namespace ballast
