#include "coordinator/host/restore/restore.hpp"

#include <fmt/format.h>
#include <json/value.h>
#include <unistd.h>

#include <algorithm>

#include "common/base/json.hpp"
#include "common/base/text.hpp"
#include "common/cluster/ports.hpp"
#include "common/net/listener.hpp"
#include "coordinator/host/restore/stored_journal.hpp"
#include "coordinator/platform/hosts/stored_state.hpp"
#include "coordinator/platform/local/processes.hpp"
#include "coordinator/state/declarations_file.hpp"
#include "coordinator/state/directory_migration.hpp"
#include "coordinator/state/file_lock.hpp"
#include "coordinator/state/owned_files.hpp"

namespace ballast {
namespace {

// An interrupted restore has left the lock file.
Result<void> check_restore_target(const ClusterFolder& folder) {
    if (is_present(folder.root / file_name::kMachine)) {
        return fail(ErrorKind::refused,
                    fmt::format("{} belongs to a host of the cluster: add --take-over to make this "
                                "host the coordinator, or restore the backup on the admin host",
                                folder.root.string()));
    }
    std::error_code error;
    if (!is_present(folder.root) || std::filesystem::is_empty(folder.root, error) ||
        is_present(folder.record()) || is_present(folder.lock()) || is_present(folder.hosts()) ||
        !read_nodes(folder).value_or(std::vector<NodeIdentity>()).empty()) {
        return {};
    }
    return fail(ErrorKind::refused,
                fmt::format("{} is not a cluster directory and is not empty: choose another "
                            "directory with --dir",
                            folder.root.string()));
}

// A coordinator whose directory was deleted holds no lock there, but it still has its port.
bool coordinator_listens(const Backup& backup) {
    const auto identity = backup.files.find(file_name::kCoordinatorPath);
    if (identity == backup.files.end() || backup.files.contains(file_name::kHosts)) {
        return false;
    }
    const auto root = parse_json(identity->second);
    const auto address = root ? JsonView(*root).string("address").value_or("") : "";
    const auto listener = listener_at(address, ports::kCoordinator);
    return listener && *listener && (*listener)->belongs_to(::getuid());
}

Result<void> check_coordinator_stopped(const Backup& backup, const ClusterFolder& folder) {
    const auto init = SystemProcesses().find_init(folder.coordinator());
    if (init.state == InitFact::State::none && !coordinator_listens(backup)) {
        return {};
    }
    const auto how =
        init.state == InitFact::State::alive
            ? fmt::format("run `kill {}`", init.process.pid)
            : fmt::format("send SIGTERM to the ballast-init that runs with `--node-dir {}`",
                          (std::filesystem::path(backup.directory) / "coordinator").string());
    return fail(ErrorKind::refused,
                fmt::format("the coordinator is running: {}, which stops only the coordinator, "
                            "then restore again; the restore names the command that starts it",
                            how),
                "COORDINATOR_RUNNING");
}

// Keeps `up`, certificate and user commands, and a starting coordinator away.
Result<std::vector<FileLock>> lock_for_restore(const ClusterFolder& folder) {
    TRY_VOID(make_folders(folder.root, kPrivateFolder));
    std::vector<FileLock> locks;
    for (const auto& file :
         {folder.lock(), folder.coordinator().init_lock(), folder.state_lock()}) {
        if (!is_present(file.parent_path())) {
            continue;
        }
        TRY(auto lock, in_context(FileLock::take(file), "cannot restore now"));
        locks.push_back(std::move(lock));
    }
    return locks;
}

Result<PresentState> read_present_state(const ClusterFolder& folder, bool reads_journal,
                                        WallTime now) {
    PresentState present{.nodes = coordinator::read_node_states(folder), .now = now};
    TRY(present.files, read_state_files(folder));
    present.journal_files = stored_journal_files(folder);
    if (reads_journal) {
        present.journal = read_stored_journal(folder);
    }
    std::error_code error;
    for (const auto& entry : std::filesystem::directory_iterator(folder.nodes(), error)) {
        const NodeFolder node{entry.path()};
        if (is_present(node.volume())) {
            present.volumes.insert(entry.path().filename());
        }
    }
    return present;
}

// The configuration comes first, because `nodes prepare` refuses it without hosts.yaml. A ca.crt
// follows the keys beside it, because it tells the next attempt whether those are restored.
Result<void> write_restored_files(const RestorePlan& plan, const ClusterFolder& folder,
                                  FileCalls& calls) {
    std::vector<std::pair<std::string, std::string>> files(plan.writes.begin(), plan.writes.end());
    std::erase_if(files, [&](const auto& file) {
        return std::ranges::find(plan.seals, file) != plan.seals.end();
    });
    std::ranges::sort(files, {}, [](const auto& file) {
        return file.first == file_name::kDocument ? 0 : file.first.ends_with("/ca.crt") ? 2 : 1;
    });
    files.insert(files.end(), plan.seals.begin(), plan.seals.end());
    for (const auto& [path, content] : files) {
        TRY_VOID(store_private_file(folder.root / path, content, calls));
    }
    return {};
}

Result<void> carry_out(const RestoreOutcome& outcome, const ClusterFolder& folder,
                       FileCalls& calls) {
    const auto& plan = outcome.plan;
    for (const auto& [path, content] : plan.replaced) {
        TRY_VOID(store_private_file(outcome.replaced / path, content, calls));
    }
    for (const auto& [path, content] : plan.seals) {
        // Writing the file again reuses this temporary name.
        if (is_present(folder.root / path)) {
            TRY_VOID(
                rename_durably(folder.root / path, folder.root / ("." + path + ".tmp"), calls));
        }
    }
    for (const auto& path : plan.removals) {
        const auto file = folder.root / path;
        if (!is_present(file)) {
            continue;  // SQLite removes its write-ahead log after reading it
        }
        TRY_VOID(make_folders((outcome.replaced / path).parent_path(), kPrivateFolder));
        TRY_VOID(rename_durably(file, outcome.replaced / path, calls));
        ::rmdir(file.parent_path().c_str());  // an empty directory would still count as a user
    }
    TRY_VOID(write_restored_files(plan, folder, calls));
    return migrate_cluster_directory(folder, calls);
}

}  // namespace

std::filesystem::path new_replaced_directory(const ClusterFolder& folder, WallTime now) {
    auto time = to_rfc3339(now);
    std::erase_if(time, [](char c) { return c == '-' || c == ':'; });
    auto directory = folder.root / kReplacedState / time;
    for (int next = 2; is_present(directory); ++next) {
        directory.replace_filename(fmt::format("{}-{}", time, next));
    }
    return directory;
}

Result<RestoreOutcome> restore_backup(const Backup& backup, const ClusterFolder& folder,
                                      const RestoreRequest& request, FileCalls& calls) {
    TRY_VOID(check_restore_target(folder));
    const auto stopped = check_coordinator_stopped(backup, folder);
    std::vector<FileLock> locks;
    if (!request.dry_run) {
        TRY_VOID(plan_restore(backup, {}, ""));  // an unusable backup creates no directory
        TRY_VOID(stopped);
        TRY(locks, lock_for_restore(folder));
    }
    TRY(const auto present, read_present_state(folder, stopped.has_value(), request.now));
    RestoreOutcome outcome;
    TRY(outcome.plan, plan_restore(backup, present, request.only));
    auto& plan = outcome.plan;
    if (request.dry_run) {
        if (!stopped) {
            plan.notes.emplace_back(
                "the journals were not compared, because the coordinator is running; this dry run "
                "does not need it stopped, but the restore does");
        }
        return outcome;
    }
    if (!plan.conflicts.empty() && !request.confirmed) {
        return fail(ErrorKind::refused,
                    fmt::format("nothing was restored, because {} has state that differs from the "
                                "backup of {}:\n  {}\npass --yes to restore anyway and keep the "
                                "replaced files in {}{}",
                                folder.root.string(), backup.created, join(plan.conflicts, "\n  "),
                                (folder.root / kReplacedState).string(),
                                request.only.empty() ? ", or restore one part with --only" : ""),
                    "NEWER_STATE");
    }
    if (!plan.replaced.empty() || !plan.removals.empty()) {
        outcome.replaced = new_replaced_directory(folder, request.now);
    }
    if (!plan.changes_nothing() && request.only != "pki") {
        TRY_VOID(note_restored_declarations(folder, calls));
    }
    if (auto done = carry_out(outcome, folder, calls); !done) {
        done.error().message += "; the restore is incomplete, so run the same command again";
        return std::unexpected(done.error());
    }
    return outcome;
}

}  // namespace ballast
