#include "coordinator/upkeep/backup_keeper.hpp"

#include <json/value.h>
#include <boost/asio/steady_timer.hpp>
#include "common/base/json.hpp"
#include "common/net/await.hpp"
#include "common/net/blocking.hpp"
#include "coordinator/admin/admin_cluster.hpp"
#include "coordinator/plan/generations.hpp"
#include "coordinator/platform/hosts/admin_files.hpp"
#include "coordinator/platform/hosts/host_nodes.hpp"
#include "coordinator/state/backup_schedule.hpp"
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
    TRY(backup.files, admin_files_of_host(folder, now));
    TRY(backup.journal, with_owned_files(backup.journal, backup.files));
    return {};
}

net::awaitable<Result<void>> back_up_if_due(const BackupParts& parts) {
    auto& views = parts.upkeep.views;
    const auto now = parts.upkeep.clock.wall();
    Backup backup{.cluster = views.view().cluster, .created = to_rfc3339(now)};
    CO_TRY(const auto schedule, co_await run_blocking(parts.workers, [&] {
               return read_backup_schedule(parts.folder);
           }));
    auto existing = co_await run_blocking(
        parts.workers, [&] { return scheduled_backups(schedule, backup.cluster); });
    existing.erase(existing.upper_bound(now + schedule.period),
                   existing.end());  // The clock was wrong.
    const auto last = existing.empty() ? std::nullopt : std::optional(existing.rbegin()->first);
    views.own().last_backup = last;
    // An outdated coordinator must not push good backups out of the directory.
    if (schedule.directory.empty() || (last && now - *last < schedule.period) ||
        !check_state_current(views.view()) || views.view().nodes.empty()) {
        co_return Result<void>{};
    }
    backup.journal = to_json(co_await parts.journal());
    CO_TRY_VOID(co_await run_blocking(parts.workers, [&]() -> Result<void> {
        TRY_VOID(add_state_files(backup, parts.folder, now));
        return write_scheduled_backup(schedule, backup);
    }));
    parts.upkeep.tell("wrote a scheduled backup to " + schedule.directory.string());
    co_return Result<void>{};
}

}  // namespace

net::awaitable<void> keep_backups(BackupParts parts) {
    using namespace std::chrono_literals;
    net::steady_timer pause(co_await net::this_coro::executor);
    for (;;) {
        const auto done = co_await back_up_if_due(parts);
        std::vector<Notice> notices;
        if (!done) {
            notices.push_back(
                {.code = "BACKUP_FAILED",
                 .message = "the scheduled backup failed: " + done.error().message,
                 .next_step =
                     "fix the directory, or choose another with `ballast coordinator backups DIR`",
                 .degrades = true});
        }
        parts.upkeep.set_notices(std::move(notices));
        pause.expires_after(done ? 5s : 30s);
        (void)co_await pause.async_wait(kAwait);
    }
}

}  // namespace ballast::coordinator
