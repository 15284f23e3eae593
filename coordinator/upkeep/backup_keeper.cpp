#include "coordinator/upkeep/backup_keeper.hpp"

#include <json/value.h>
#include "common/base/json.hpp"
#include "common/net/blocking.hpp"
#include "common/net/pause.hpp"
#include "coordinator/admin/admin_cluster.hpp"
#include "coordinator/pki/certificates.hpp"
#include "coordinator/plan/changes/generations.hpp"
#include "coordinator/platform/hosts/admin_files.hpp"
#include "coordinator/platform/hosts/host_nodes.hpp"
#include "coordinator/platform/hosts/joined_hosts.hpp"
#include "coordinator/state/backup_schedule.hpp"
#include "coordinator/state/ca_export.hpp"
#include "coordinator/state/cluster_site.hpp"
#include "coordinator/state/owned_files.hpp"

namespace ballast::coordinator {
namespace {

namespace net = boost::asio;

Result<void> add_state_files(Backup& backup, const ClusterFolder& folder, WallTime now) {
    TRY(const auto lock, lock_state(folder));
    if (!is_host_installation(folder)) {
        backup.directory = folder.root;
        TRY(backup.files, read_state_files(folder));
        return {};
    }
    // Such a backup would replace usable ones. With host bundles, the admin host has the key.
    if (const auto authority = load_authority(folder);
        !authority && is_present(folder.root / kHostServiceFolder)) {
        return std::unexpected(
            in_context(authority.error(), "no host could take over without the CA key"));
    }
    TRY(backup.files, admin_files_of_host(folder, now));
    TRY(backup.journal, with_owned_files(backup.journal, backup.files));
    return {};
}

// A restore cancels the operation that a backup has as unfinished, so another backup follows its
// end.
net::awaitable<Result<void>> back_up_if_due(const BackupParts& parts, BackupKeeper& keeper,
                                            std::string& unfinished) {
    const auto now = parts.upkeep.clock.wall();
    CO_TRY(const bool is_due,
           co_await run_blocking(parts.workers, [&] { return keeper.review(now); }));
    const auto* const operation = parts.book.find(unfinished);
    const bool has_ended = operation != nullptr && is_over(operation->state);
    // An outdated coordinator must not push good backups out of the directory.
    if (keeper.directory().empty() || !(is_due || has_ended) ||
        !check_state_current(parts.upkeep.views.view())) {
        co_return Result<void>{};
    }
    const auto active = parts.book.active() == nullptr ? "" : parts.book.active()->id;
    const auto journal = co_await parts.journal();
    CO_TRY_VOID(
        co_await run_blocking(parts.workers, [&] { return keeper.write(to_json(journal), now); }));
    unfinished = active;
    parts.upkeep.tell("wrote a scheduled backup to " + keeper.directory().string());
    co_return Result<void>{};
}

}  // namespace

Result<std::string> BackupKeeper::find_defect(WallTime now) {
    constexpr std::chrono::minutes kVerifyAgain{5};
    TRY(schedule_, read_backup_schedule(folder_));
    lacks_backup_ =
        schedule_.directory.empty() && is_host_installation(folder_) && has_unexported_ca(folder_);
    if (schedule_.directory.empty()) {
        newest_.reset();
        return "";
    }
    // It is read before the backup's contents, so a change in between causes one more backup.
    TRY(state_, essential_state(folder_));
    TRY(auto existing, scheduled_backups(schedule_, cluster_));
    existing.erase(existing.upper_bound(now + schedule_.period),
                   existing.end());  // The clock was wrong.
    if (existing.empty()) {
        newest_.reset();
        return "there is none";
    }
    newest_ = existing.rbegin()->first;
    const auto written = read_written_backup(folder_);
    const auto last =
        std::ranges::find(existing, written.file, &ScheduledBackups::value_type::second);
    if (last == existing.end() || written.state != state_) {
        return "the newest is unreadable or may lack changes of the configuration, members, CA or "
               "credentials";
    }
    if (now - last->first >= schedule_.period) {
        return "the newest is from " + to_rfc3339(last->first);
    }
    if (std::chrono::abs(now - verified_) >= kVerifyAgain) {
        if (const auto intact = verify_backup(written); !intact) {
            (void)record_written_backup(folder_, {});  // The API must not call it current.
            return intact.error().message;
        }
        verified_ = now;
    }
    return "";
}

Result<bool> BackupKeeper::review(WallTime now) {
    const auto found = find_defect(now);
    if (defect_.empty()) {
        defect_since_ = now;
    }
    defect_ = found ? *found : found.error().message;
    TRY_VOID(found);
    return !defect_.empty();
}

Result<void> BackupKeeper::write(std::string journal, WallTime now) {
    Backup backup{.cluster = cluster_, .created = to_rfc3339(now), .journal = std::move(journal)};
    TRY_VOID(add_state_files(backup, folder_, now));
    const auto record = [folder = folder_, state = state_](WrittenBackup written) {
        written.state = state;
        return record_written_backup(folder, written);
    };
    TRY_VOID(write_scheduled_backup(schedule_, backup, system_files(), record));
    newest_ = verified_ = now;
    defect_.clear();
    return {};
}

std::string BackupKeeper::lasting_defect(WallTime now) const {
    return now - defect_since_ >= std::chrono::minutes{1} ? defect_ : "";
}

net::awaitable<void> keep_backups(BackupParts parts) {
    using namespace std::chrono_literals;
    auto& views = parts.upkeep.views;
    BackupKeeper keeper(parts.folder, views.view().cluster);
    std::string unfinished;
    for (;;) {
        Result<void> done;
        if (!views.view().nodes.empty()) {
            done = co_await back_up_if_due(parts, keeper, unfinished);
        }
        const auto defect = keeper.lasting_defect(parts.upkeep.clock.wall());
        views.own().last_backup = keeper.newest();
        views.own().has_usable_backup =
            keeper.directory().empty() && done ? std::nullopt : std::optional(defect.empty());
        std::vector<Notice> notices;
        if (!done) {
            notices.push_back({.code = "BACKUP_FAILED",
                               .message = "the scheduled backup failed: " + done.error().message,
                               .next_step = "fix the cause, or choose another directory with "
                                            "`ballast coordinator backups DIR`",
                               .degrades = true});
        }
        if (!defect.empty()) {
            notices.push_back({.code = "BACKUP_OUTDATED",
                               .message = "no scheduled backup is current and usable: " + defect,
                               .next_step = "resolve the other findings; until then, create "
                                            "backups with `ballast backup FILE`",
                               .degrades = true});
        }
        if (keeper.lacks_backup()) {
            notices.push_back(
                {.code = "BACKUP_MISSING",
                 .message = "no backup of the current CA key is known; if the coordinator's host "
                            "is lost without one, no certificate can be issued or renewed",
                 .next_step =
                     "schedule backups with `ballast coordinator backups DIR --passphrase-file "
                     "FILE`, or create one with `ballast backup FILE --passphrase-file FILE`"});
        }
        if (keeper.is_unencrypted()) {
            notices.push_back(
                {.code = "BACKUP_UNENCRYPTED",
                 .message = "the scheduled backups have the CA key and all passwords in plaintext",
                 .next_step = "set the schedule again with `ballast coordinator backups DIR "
                              "--passphrase-file FILE`, and then delete the older backups"});
        }
        parts.upkeep.set_notices(std::move(notices));
        co_await async_pause(done ? 5s : 30s);
    }
}

}  // namespace ballast::coordinator
