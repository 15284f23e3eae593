#include "coordinator/host/restore/snapshot.hpp"

#include <fmt/format.h>
#include <json/value.h>

#include <algorithm>

#include "common/base/json.hpp"
#include "common/cluster/roles.hpp"
#include "common/document/members.hpp"
#include "coordinator/host/restore/stored_journal.hpp"
#include "coordinator/operations/journal/moved_journal.hpp"
#include "coordinator/platform/hosts/admin_files.hpp"
#include "coordinator/platform/hosts/stored_state.hpp"
#include "coordinator/state/file_lock.hpp"
#include "coordinator/state/helm_release.hpp"
#include "coordinator/state/owned_files.hpp"
#include "coordinator/state/revisions.hpp"
#include "coordinator/store/kept_inventories.hpp"

namespace ballast {
namespace {

constexpr int kSnapshotAttempts = 5;

// A running coordinator holds its SQLite file exclusively, so it has to export the journal.
Result<std::string> export_journal(const ClusterFolder& folder, const CoordinatorGet& get) {
    if (!is_on_machines(folder) && !is_locked(folder.coordinator().init_lock())) {
        return read_stored_journal(folder);
    }
    TRY(const auto answer, get("/v1/journal"));
    return to_json(answer);
}

Result<std::string> journal_for_backup(const ClusterFolder& folder, const CoordinatorGet& get) {
    auto journal = get ? export_journal(folder, get) : std::string();
    if (!journal) {
        auto error = in_context(journal.error(), "cannot save the operation journal");
        error.message += "; to back up everything else now, pass --without-journal";
        return std::unexpected(std::move(error));
    }
    return journal;
}

// The admin host's copy follows neither `ballast apply` nor `ballast scale`.
Result<void> add_current_state(const ClusterFolder& folder, const CoordinatorGet& get,
                               Backup& backup) {
    TRY(const auto current, journaled_configuration(backup.journal));
    TRY(const auto prepared, read_cluster_document(folder));
    TRY(const auto listed, in_context(get("/v1/hosts"), "cannot save the members"));
    const auto has_same_nodes = [&](Role role) {
        return ids_of(current, role) == ids_of(prepared, role);
    };
    if (!listed.isMember("changed_members") && std::ranges::all_of(kAllRoles, has_same_nodes)) {
        backup.files[file_name::kDocument] = document::to_yaml(current);
        return {};
    }
    const auto members = coordinator::matching_members(
        current, {listed["members"].asString(), listed["changed_members"].asString()});
    if (!members) {
        return fail(ErrorKind::refused,
                    "no backup was written, because the coordinator's members do not match its "
                    "configuration; if nodes are being added or removed, or host bundles are not "
                    "installed yet, try again afterwards");
    }
    describe_members(backup.files, current, *members);
    return {};
}

// With several hosts, the inventories are on the coordinator's host.
Result<void> add_remote_inventories(const CoordinatorGet& get, Snapshot& snapshot) {
    TRY(const auto kept, coordinator::read_kept_operations(snapshot.backup.journal));
    std::vector<std::string> ids{std::string(coordinator::kBeforeMigration)};
    for (const auto& operation : kept.operations) {
        ids.push_back(operation.id);
    }
    for (const auto& id : ids) {
        const auto inventory = get(fmt::format("/v1/operations/{}/inventory", id));
        if (inventory) {
            snapshot.backup.files[fmt::format("coordinator/inventories/{}.json", id)] =
                to_json(*inventory);
        } else if (inventory.error().kind != ErrorKind::not_found) {
            snapshot.warnings.push_back(fmt::format(
                "the backup lacks the inventories from {} on: {}", id, inventory.error().message));
            break;
        }
    }
    return {};
}

// With several hosts, the coordinator has the current CA, the named tokens and the users.
Result<void> add_remote_secrets(const CoordinatorGet& get, Backup& backup) {
    TRY(const auto answer, in_context(get("/v1/secrets"), "cannot save the keys and users"));
    TRY(auto files, decode_owned_files(answer));
    TRY(backup.journal, with_owned_files(backup.journal, files));
    // A restore on this host may have left hosts and tokens that were removed since.
    std::erase_if(backup.files, [&](const auto& file) {
        return files.contains(file_name::kCaKeyPath) && is_owned_file(file.first) &&
               !file.first.starts_with("users/");
    });
    // This workstation's file may have an administrator's own token.
    if (const auto tokens = JsonView(answer).string("default_tokens")) {
        files["coordinator/token"] = *tokens;
    }
    files.merge(backup.files);
    backup.files = std::move(files);
    return {};
}

// Every writer of these files survives a crash at any step. So files that did not change while they
// and the journal were read are consistent, and no lock has to keep other commands waiting.
Result<void> read_unchanged(const ClusterFolder& folder, const CoordinatorGet& get,
                            Backup& backup) {
    TRY(backup.files, read_state_files(folder));
    for (int attempt = 0; attempt < kSnapshotAttempts; ++attempt) {
        TRY(backup.journal, journal_for_backup(folder, get));
        TRY(auto again, read_state_files(folder));
        if (again == backup.files) {
            return {};
        }
        backup.files = std::move(again);
    }
    return fail(ErrorKind::refused,
                fmt::format("the files in {} keep changing: wait for other commands to finish, "
                            "then try again",
                            folder.root.string()));
}

}  // namespace

Result<Snapshot> take_snapshot(const ClusterFolder& folder, const CoordinatorGet& get,
                               WallTime now) {
    TRY(const auto record, read_record(folder));
    TRY_VOID(read_cluster_document(folder));
    if (record.purging) {
        return fail(ErrorKind::refused,
                    "the cluster is partly deleted: finish that with `ballast down --purge`");
    }
    Snapshot snapshot;
    auto& backup = snapshot.backup;
    backup.cluster = record.name;
    backup.created = to_rfc3339(now);
    backup.directory = folder.root.string();
    TRY_VOID(read_unchanged(folder, get, backup));
    if (is_on_machines(folder) && get) {
        TRY_VOID(add_remote_secrets(get, backup));
    }
    if (!backup.files.contains(file_name::kCaCertificatePath)) {
        return fail(ErrorKind::refused,
                    fmt::format("{} is missing, so a backup would be useless: restore it with "
                                "`ballast restore FILE --only pki`",
                                folder.ca_certificate().string()));
    }
    if (!backup.files.contains(file_name::kCaKeyPath)) {
        snapshot.warnings.push_back(
            fmt::format("the backup does not contain the CA key, because {} does not exist: run "
                        "`ballast backup` on the host that has the key",
                        folder.ca_key().string()));
    }
    if (!get) {
        snapshot.warnings.emplace_back(
            is_on_machines(folder)
                ? "the coordinator was not asked, so the backup has this host's copy of the "
                  "configuration, members, hosts, CA, users and tokens, which may be outdated"
                : "the backup has no journal, and lacks the changes of an unfinished operation");
    } else if (!is_on_machines(folder) && !is_locked(folder.coordinator().init_lock())) {
        TRY(const auto revisions, read_revisions(folder));
        if (newest_generation(coordinator::read_node_states(folder)) > revisions.back().number) {
            snapshot.warnings.emplace_back(
                "the configuration and members in the backup are outdated, because the nodes have "
                "newer ones; run `ballast up`, then create another backup");
        }
    }
    if (!backup.journal.empty()) {
        TRY_VOID(without_unfinished_operations(backup.journal, now));  // as a restore will
        if (is_on_machines(folder)) {
            TRY_VOID(add_current_state(folder, get, backup));
            TRY_VOID(add_remote_inventories(get, snapshot));
        }
    }
    return snapshot;
}

}  // namespace ballast
