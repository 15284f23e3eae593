#include <fmt/format.h>

#include <algorithm>

#include "common/base/display_width.hpp"
#include "common/base/files.hpp"
#include "common/base/json.hpp"
#include "coordinator/cli/backup/backup_options.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/operations/run_change.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/output/table.hpp"
#include "coordinator/host/restore/restore.hpp"
#include "coordinator/host/restore/stored_journal.hpp"
#include "coordinator/host/restore/take_over.hpp"
#include "coordinator/host/service/coordinator_host.hpp"
#include "coordinator/model/agentless_errors.hpp"
#include "coordinator/state/cluster_index.hpp"

namespace ballast::cli {
namespace {

Result<Backup> read_backup(const Reader& read) {
    TRY(const auto passphrase, read_passphrase(read));
    const auto file = read.argument() == "-" ? "/dev/stdin" : read.argument();
    TRY(const auto bytes, read_file(file, kLargestBackup));
    auto backup = decode_backup(bytes, passphrase);
    if (!backup) {
        return std::unexpected(in_context(backup.error(), file));
    }
    return backup;
}

// The index does not list a directory that has lost its cluster.json, but the backup names it.
Result<ClusterFolder> restore_target(const Backup& backup, const ClusterChoice& choice,
                                     const ClusterIndex& index) {
    if (!choice.name.empty() && choice.name != backup.cluster) {
        return fail(ErrorKind::refused,
                    fmt::format("the backup is of cluster {}, not of {}: use that cluster's "
                                "backup, or omit --name",
                                backup.cluster, choice.name),
                    "OTHER_CLUSTER");
    }
    TRY(const auto entries, index.list());
    const auto known = std::ranges::find(entries, backup.cluster, &IndexEntry::name);
    const ClusterFolder original{backup.directory};
    std::error_code error;
    const bool original_remains =
        !backup.directory.empty() && (std::filesystem::exists(original.lock(), error) ||
                                      std::filesystem::exists(original.nodes(), error));
    ClusterFolder folder{canonical_folder(!choice.dir.empty()      ? choice.dir
                                          : known != entries.end() ? known->dir
                                          : original_remains
                                              ? original.root
                                              : index.default_folder(backup.cluster))};
    if (known != entries.end() && known->dir != folder.root) {
        return fail(ErrorKind::refused,
                    fmt::format("a cluster named {} already exists in {}: omit --dir to restore "
                                "into that directory",
                                backup.cluster, known->dir.string()));
    }
    return folder;
}

// The action for each path.
std::map<std::string, std::string> restored_files(const Backup& backup, const RestorePlan& plan) {
    std::map<std::string, std::string> actions;
    for (const auto& [path, content] : backup.files) {
        actions[path] = "keep";
    }
    if (!backup.journal.empty()) {
        actions[imported_journal_path()] = "keep";
    }
    for (const auto& path : plan.removals) {
        actions[path] = "remove";
    }
    for (const auto& [path, content] : plan.writes) {
        const bool exists = plan.replaced.contains(path) || actions[path] == "remove";
        actions[path] = exists ? "replace" : "create";
    }
    return actions;
}

void print_dry_run(const Backup& backup, const RestorePlan& plan, Terminal& terminal) {
    Table table({{"FILE"}, {"ACTION"}});
    for (const auto& [path, action] : restored_files(backup, plan)) {
        table.add({{path}, {action}});
    }
    terminal.write(table.render(terminal));
    if (plan.writes.contains(imported_journal_path())) {
        terminal.write(
            fmt::format("\nthe coordinator rebuilds its journal from {} at its next start\n",
                        imported_journal_path()));
    }
    if (!plan.conflicts.empty()) {
        terminal.write("\nthe restore needs --yes, because:\n");
    }
    for (const auto& conflict : plan.conflicts) {
        terminal.write(fmt::format("  {}\n", printable(conflict)));
    }
}

void print_restored(const Backup& backup, const RestoreOutcome& outcome, Terminal& terminal) {
    for (const auto& conflict : outcome.plan.conflicts) {
        print_warning(terminal, "confirmed with --yes: " + conflict);
    }
    terminal.write(outcome.plan.changes_nothing()
                       ? "the directory already matches the backup\n"
                       : fmt::format("restored {} files\n", outcome.plan.writes.size()));
    if (!outcome.replaced.empty()) {
        terminal.write(fmt::format("the replaced files are in {}\n", outcome.replaced.string()));
    }
    terminal.write(fmt::format("next: ballast {} --name {}\n",
                               backup.files.contains(file_name::kHosts) ? "status" : "up",
                               backup.cluster));
}

Json::Value restore_result(const Backup& backup, const RestoreOutcome& outcome) {
    Json::Value result;
    result["cluster"] = backup.cluster;
    result["created"] = backup.created;
    result["replaced_dir"] =
        outcome.replaced.empty() ? Json::Value() : Json::Value(outcome.replaced.string());
    result["files"] = Json::objectValue;
    for (const auto& [path, action] : restored_files(backup, outcome.plan)) {
        result["files"][path] = action;
    }
    result["conflicts"] = text_array(outcome.plan.conflicts);
    result["warnings"] = text_array(outcome.plan.notes);
    return result;
}

Result<int> restore_from_file(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    // This comes first because the file does not exist in the coordinator's pod.
    if (const auto present = find_cluster(choice.name, choice.dir)) {
        TRY_VOID(check_not_in_kubernetes(*present, true));
    }
    TRY(const auto backup, read_backup(read));
    TRY(const auto folders, user_folders());
    ClusterIndex index(folders.data);
    TRY(const auto folder, restore_target(backup, choice, index));
    if (is_attached(folder)) {
        return needs_agents();
    }
    const RestoreRequest request{.only = read.text("only").value_or(""),
                                 .dry_run = read.flag("dry-run"),
                                 .confirmed = read.flag("yes"),
                                 .now = SystemClock().wall()};
    TRY(const auto outcome, restore_backup(backup, folder, request));
    if (!request.dry_run) {
        TRY_VOID(index.add({backup.cluster, folder.root}));
    }
    terminal.result() = restore_result(backup, outcome);
    terminal.result()["dir"] = folder.root.string();
    terminal.result()["dry_run"] = request.dry_run;
    terminal.write(printable(fmt::format("backup of cluster {} from {}, directory {}",
                                         backup.cluster, backup.created, folder.root.string())) +
                   "\n");
    for (const auto& note : outcome.plan.notes) {
        print_warning(terminal, note);
    }
    if (request.dry_run) {
        print_dry_run(backup, outcome.plan, terminal);
    } else {
        print_restored(backup, outcome, terminal);
    }
    return kExitDone;
}

Result<int> take_over_from_file(const Reader& read, const ClusterChoice& choice,
                                Terminal& terminal) {
    if (read.text("only")) {
        return fail(ErrorKind::invalid, "--take-over restores the whole backup; omit --only");
    }
    TRY(const auto backup, read_backup(read));
    TRY(const auto root, find_home(choice.name.empty() ? backup.cluster : choice.name, choice.dir));
    TRY(const auto site, enter_home(backup.cluster, {.dir = root}));
    const ClusterFolder home{root};
    const auto now = SystemClock().wall();
    TRY(const auto plan, plan_take_over(backup, home, now));
    RestoreOutcome outcome;
    outcome.plan.notes = plan.notes;
    const std::string risk =
        "the current coordinator still answers, and its users, tokens and operations that are "
        "newer than the backup would be lost";
    if (old_coordinator_answers(home)) {
        outcome.plan.conflicts.push_back(risk);
        print_warning(terminal, risk);
    }
    terminal.result() =
        restore_result({.cluster = backup.cluster, .created = backup.created}, outcome);
    terminal.result()["dir"] = root.string();
    terminal.result()["dry_run"] = read.flag("dry-run");
    terminal.result()["url"] = coordinator_url(plan.host.address);
    for (const auto& note : plan.notes) {
        print_warning(terminal, note);
    }
    if (read.flag("dry-run")) {
        terminal.write(printable(fmt::format("host {} can take over with the backup from {}",
                                             plan.host.name, backup.created)) +
                       "\n");
        return kExitDone;
    }
    if (!outcome.plan.conflicts.empty() &&
        !confirm_effects(guard::irreversible_effects("This replaces a running coordinator."),
                         read_consent(read), backup.cluster, terminal)) {
        return fail(ErrorKind::refused,
                    "nothing was changed: to replace a running coordinator, create a fresh backup, "
                    "and add --yes",
                    "COORDINATOR_RUNNING");
    }
    // The host service would overwrite the configuration and the members.
    TRY_VOID(stop_service(site, "host"));
    TRY_VOID(stop_service(site, "coordinator"));
    const auto written = write_taken_over_state(plan, backup, home, now);
    const auto done = written ? start_as_coordinator(site, plan.host, plan.record) : written;
    if (!done) {
        return std::unexpected(
            in_context(done.error(), "the takeover is incomplete, so run the same command again"));
    }
    terminal.write(fmt::format(
        "host {} now runs the coordinator at {}\nThe previous one is fenced. Hosts and "
        "workstations learn the new address from the agents.\nnext: ballast health --name {}\n",
        plan.host.name, coordinator_url(plan.host.address), backup.cluster));
    return kExitDone;
}

Result<int> run_restore(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    return (read.flag("take-over") ? take_over_from_file : restore_from_file)(read, choice,
                                                                              terminal);
}

CommandSpec restore_spec() {
    return {
        .path = "restore",
        .run = run_restore,
        .summary = "Restore the coordinator's state from a backup",
        .text =
            "Restores the cluster directory from a file that `ballast backup` created. Nodes "
            "can keep running, and their volumes are never changed. A coordinator on this host "
            "must be stopped; `ballast up` starts it again.\n"
            "If the nodes have a newer configuration or newer members, those stay in force. If the "
            "directory has other state that differs from the backup, the command lists what "
            "would be lost and changes nothing. Operations that were unfinished in the backup "
            "are restored as cancelled. If interrupted, run the command again.",
        .arguments = {{.value = value(ValueKind::file, "FILE"),
                       .help = "The backup, or - for standard input"}},
        .options = {passphrase_file_option("Decrypt the backup with the passphrase in this file"),
                    {.name = "only",
                     .value = choice("PART", {"pki", "users"}),
                     .help = "Restore only the CA and the keys, or only the user credentials"},
                    {.name = "take-over",
                     .value = flag(),
                     .help = "Make this joined host the coordinator, in place of the previous one"},
                    dry_run(),
                    result_output()},
        .confirms = "Replace state that differs, and keep a copy of it",
        .examples = {{"ballast restore demo.backup --dry-run",
                      "Check a backup and show its contents"},
                     {"sudo ballast restore demo.backup --take-over", "Replace a lost coordinator"},
                     {"ballast restore demo.backup --only pki",
                      "Restore a lost CA key and keep the newer configuration"}},
        .exit_codes = {{0, "the backup was restored, or --dry-run could read it"},
                       {1, "a file could not be read or written"},
                       {4,
                        "refused: the coordinator is running, the backup is of another cluster, "
                        "or state would be lost"}}};
}

}  // namespace

std::vector<CommandSpec> restore_rows() {
    return {restore_spec()};
}

}  // namespace ballast::cli
