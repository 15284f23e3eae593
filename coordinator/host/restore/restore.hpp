// Restores a backup into a cluster directory. It never writes into a node's volume.
#pragma once

#include <filesystem>
#include <string>

#include "common/base/clock.hpp"
#include "common/base/files.hpp"
#include "coordinator/host/restore/restore_plan.hpp"

namespace ballast {

struct RestoreRequest {
    std::string only;  // as for plan_restore()
    bool dry_run = false;
    bool confirmed = false;
    WallTime now;
};

struct RestoreOutcome {
    RestorePlan plan;
    std::filesystem::path replaced;  // where the replaced files are; empty if there were none
};

// After a crash at any step, the same call completes the restore. Errors: those of plan_restore();
// refused (COORDINATOR_RUNNING, NEWER_STATE, or the directory is no cluster directory); io.
Result<RestoreOutcome> restore_backup(const Backup& backup, const ClusterFolder& folder,
                                      const RestoreRequest& request,
                                      FileCalls& calls = system_files());

// Returns an unused directory for the files that a restore replaces.
std::filesystem::path new_replaced_directory(const ClusterFolder& folder, WallTime now);

}  // namespace ballast
