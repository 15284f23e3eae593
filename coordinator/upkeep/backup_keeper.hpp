// Writes a backup when the schedule or a change calls for one, and checks that it stays usable.
#pragma once

#include <json/forwards.h>
#include "coordinator/state/backup_schedule.hpp"
#include "coordinator/state/cluster_folder.hpp"
#include "coordinator/upkeep/upkeep_parts.hpp"

namespace ballast::coordinator {

// The blocking steps of keep_backups().
class BackupKeeper {
  public:
    BackupKeeper(ClusterFolder folder, std::string cluster)
        : folder_(std::move(folder)), cluster_(std::move(cluster)) {}

    // Returns whether a backup is due.
    Result<bool> review(WallTime now);
    Result<void> write(std::string journal, WallTime now);

    // Says why the newest backup is not usable, once that has lasted for a minute. Otherwise it is
    // empty.
    std::string lasting_defect(WallTime now) const;
    // Whether the last review found a CA key on one of several hosts, without a schedule or a
    // backup.
    bool lacks_backup() const { return lacks_backup_; }
    const std::filesystem::path& directory() const { return schedule_.directory; }
    bool is_unencrypted() const { return schedule_.is_unencrypted(); }
    std::optional<WallTime> newest() const { return newest_; }

  private:
    ClusterFolder folder_;
    std::string cluster_;
    BackupSchedule schedule_;
    std::string state_;
    std::optional<WallTime> newest_;
    WallTime verified_;
    std::string defect_;
    WallTime defect_since_;
    bool lacks_backup_ = false;

    Result<std::string> find_defect(WallTime now);
};

struct BackupParts {
    UpkeepParts upkeep;
    boost::asio::thread_pool& workers;  // A network file system must not hold up the journal.
    ClusterFolder folder;
    const OperationBook& book;
    std::function<boost::asio::awaitable<Json::Value>()> journal;
};

// Runs for as long as the event loop.
boost::asio::awaitable<void> keep_backups(BackupParts parts);

}  // namespace ballast::coordinator
