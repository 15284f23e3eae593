#include <fcntl.h>
#include <fmt/format.h>
#include <unistd.h>

#include <cerrno>
#include <cstdio>

#include "common/base/files.hpp"
#include "common/base/text.hpp"
#include "coordinator/cli/backup/backup_options.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/host/restore/snapshot.hpp"
#include "coordinator/model/agentless_errors.hpp"
#include "coordinator/state/cluster_index.hpp"

namespace ballast::cli {
namespace {

// Fails instead of replacing a file that appeared after the check.
class NeverReplacing final : public FileCalls {
  public:
    int rename(const std::filesystem::path& from, const std::filesystem::path& to) override {
        const int renamed =
            ::renameat2(AT_FDCWD, from.c_str(), AT_FDCWD, to.c_str(), RENAME_NOREPLACE);
        if (renamed == 0 || errno != EINVAL) {
            return renamed;
        }
        return ::link(from.c_str(), to.c_str()) == 0 ? unlink(from) : -1;  // NFS lacks the flag
    }
};

Result<void> check_standard_output(const Reader& read, const Terminal& terminal) {
    if (read.requested_format() != OutputFormat::text) {
        return fail(ErrorKind::invalid,
                    "standard output cannot take both the backup and the result: omit --output, "
                    "or name a file");
    }
    if (terminal.is_tty()) {
        return fail(ErrorKind::refused,
                    "a backup is binary and contains keys, so it is not written to a terminal: "
                    "redirect standard output, or name a file");
    }
    return {};
}

Result<void> check_backup_file(const std::filesystem::path& file, const ClusterFolder& folder,
                               bool overwrites) {
    if (canonical_folder(file).string().starts_with(folder.root.string() + "/")) {
        return fail(ErrorKind::refused,
                    fmt::format("{} is inside the cluster directory and would be lost with it: "
                                "choose another place",
                                file.string()));
    }
    std::error_code error;
    const auto status = std::filesystem::symlink_status(file, error);
    const bool is_file = std::filesystem::is_regular_file(status);
    if (std::filesystem::exists(status) && !(is_file && overwrites)) {
        return fail(ErrorKind::refused,
                    fmt::format("{} already exists{}", file.string(),
                                is_file ? ": choose another name, or pass --overwrite"
                                        : " and is not a regular file: choose another name"));
    }
    return {};
}

Result<void> write_backup(const Reader& read, const std::string& bytes, Terminal& terminal) {
    if (read.argument() != "-") {
        NeverReplacing never_replacing;
        return write_file_durably(read.argument(), bytes, kPrivateFile,
                                  read.flag("overwrite") ? system_files() : never_replacing);
    }
    terminal.write(bytes);
    if (terminal.reader_gone()) {
        return fail(ErrorKind::io, "cannot write the whole backup to standard output");
    }
    return {};
}

void report_backup(const std::string& file, const Backup& backup, bool encrypted,
                   Terminal& terminal) {
    if (!encrypted) {
        print_warning(
            terminal,
            fmt::format("the backup is not encrypted and contains {}passwords and API "
                        "tokens: restrict access to it, or use --passphrase-file",
                        backup.files.contains(file_name::kCaKeyPath) ? "the CA key, " : "keys, "));
    }
    if (file == "-") {
        return;
    }
    auto& result = terminal.result();
    result["cluster"] = backup.cluster;
    result["created"] = backup.created;
    result["file"] = file;
    result["encrypted"] = encrypted;
    result["ca_key"] = backup.files.contains(file_name::kCaKeyPath);
    result["journal"] = !backup.journal.empty();
    terminal.write(fmt::format("saved {} files{} of cluster {} to {}\n", backup.files.size(),
                               backup.journal.empty() ? "" : " and the operation journal",
                               backup.cluster, file));
}

Result<void> create_backup(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    TRY(const auto folder, find_cluster(choice.name, choice.dir));
    if (is_attached(folder)) {
        return needs_agents();
    }
    TRY_VOID(check_not_in_kubernetes(folder, false));
    TRY_VOID(read.argument() == "-"
                 ? check_standard_output(read, terminal)
                 : check_backup_file(read.argument(), folder, read.flag("overwrite")));
    TRY(const auto passphrase, read_new_passphrase(read));
    if (passphrase.empty() && !read.flag("unencrypted")) {
        return fail(ErrorKind::refused,
                    "a backup contains keys, passwords and API tokens: encrypt it with "
                    "--passphrase-file, or pass --unencrypted",
                    "PASSPHRASE_REQUIRED");
    }
    const CoordinatorGet get = [&folder](const std::string& path) {
        return ask_cluster(folder, {.target = path});
    };
    TRY(const auto snapshot,
        take_snapshot(folder, read.flag("without-journal") ? CoordinatorGet() : get,
                      SystemClock().wall()));
    TRY(const auto bytes, encode_backup(snapshot.backup, passphrase));
    TRY_VOID(write_backup(read, bytes, terminal));
    report_backup(read.argument(), snapshot.backup, !passphrase.empty(), terminal);
    // --without-journal asks for no more than this host has.
    if (!snapshot.warnings.empty() && !read.flag("without-journal")) {
        return fail(ErrorKind::io, "the file was written, but " + join(snapshot.warnings, "; and "),
                    "INCOMPLETE");
    }
    for (const auto& warning : snapshot.warnings) {
        print_warning(terminal, warning);
    }
    return {};
}

int run_backup(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    const auto done = create_backup(read, choice, terminal);
    return done ? kExitDone : report_error(terminal, done.error());
}

CommandSpec backup_spec() {
    return {
        .path = "backup",
        .run = run_backup,
        .summary = "Save the coordinator's state, including the CA key, in one file",
        .text =
            "Saves the cluster configuration and its revisions, the members, the CA and all "
            "other keys, user credentials, API tokens, the operation journal and the saved "
            "inventories. The file has mode 0600 and contains no Kafka data.\n"
            "The cluster can be running or stopped. With several hosts, run it on any workstation. "
            "In Kubernetes it prints the kubectl commands to use "
            "instead.",
        .arguments = {{.value = value(ValueKind::file, "FILE"),
                       .help = "The file to create, or - for standard output"}},
        .options = {passphrase_file_option("Encrypt the backup with the passphrase in this file"),
                    unencrypted_option(),
                    {.name = "overwrite", .value = flag(), .help = "Replace FILE if it exists"},
                    {.name = "without-journal",
                     .value = flag(),
                     .help = "Leave out the journal, for example while an operation is running"},
                    result_output()},
        .examples = {{"ballast backup demo.backup --passphrase-file passphrase.txt",
                      "Create an encrypted backup"}},
        .exit_codes = {
            {0, "the backup was written"},
            {1, "the backup could not be written or is incomplete, or the cluster does not exist"},
            {3, "the coordinator has the journal and is unreachable"},
            {4,
             "refused: no passphrase is given, FILE exists, an operation is running, or the "
             "cluster runs in "
             "Kubernetes"}}};
}

}  // namespace

std::vector<CommandSpec> backup_rows() {
    return {backup_spec()};
}

}  // namespace ballast::cli
