// Decides what restoring a backup into a cluster directory changes, and what that would lose.
#pragma once

#include <map>
#include <string>
#include <vector>

#include <set>
#include "common/base/result.hpp"
#include "coordinator/plan/changes/generations.hpp"
#include "coordinator/state/backup_file.hpp"

namespace ballast {

// What the target directory holds now.
struct PresentState {
    StateFiles files;
    std::vector<std::string> journal_files;
    Result<std::string> journal;
    std::set<std::string> volumes;  // the nodes that have one here
    coordinator::NodeStates nodes = {};
    WallTime now = {};
};

struct RestorePlan {
    StateFiles writes;                  // missing or different
    StateFiles replaced;                // the present contents of those that differ
    std::vector<std::string> removals;  // present, but not part of the restored state
    // Files that are taken away first and written last, in this order. Other commands refuse a
    // directory without them, so none of them works on a partly restored one.
    std::vector<std::pair<std::string, std::string>> seals;
    std::vector<std::string> conflicts;  // each needs confirmation
    std::vector<std::string> notes;

    bool changes_nothing() const { return writes.empty() && removals.empty(); }
};

// `only` is "pki" or "users", or empty for everything. Pure. Errors: refused (OTHER_CLUSTER, or
// `only` without a cluster), invalid (the backup is incomplete or unreadable).
Result<RestorePlan> plan_restore(const Backup& backup, const PresentState& present,
                                 const std::string& only);

}  // namespace ballast
