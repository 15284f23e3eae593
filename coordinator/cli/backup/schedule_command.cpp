// `ballast coordinator backups`.
#include <fmt/format.h>
#include <json/value.h>
#include "common/base/display_width.hpp"
#include "common/base/units.hpp"
#include "coordinator/cli/backup/backup_options.hpp"
#include "coordinator/cli/client/admin_call.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/contract/messages.hpp"

namespace ballast::cli {
namespace {

Result<Json::Value> read_or_set_schedule(const Reader& read, const ClusterChoice& choice) {
    const bool has_directory = !read.all_arguments().empty();
    if (has_directory ? read.flag("off")
                      : read.text("every") || read.text("keep") || read.text("passphrase-file") ||
                            read.flag("unencrypted")) {
        return fail(ErrorKind::invalid,
                    "give DIR with all its options to set the schedule, or --off alone");
    }
    if (!has_directory && !read.flag("off")) {
        return call_admin(choice, {.path = "/v1/backup-schedule"});
    }
    api::BackupScheduleRequest body{.directory = has_directory ? read.argument() : "",
                                    .keep = read.integer("keep")};
    if (read.text("every")) {
        body.period_seconds = read.duration("every") / std::chrono::seconds{1};
    }
    TRY(body.passphrase, read_new_passphrase(read));
    if (read.flag("unencrypted")) {
        body.unencrypted = true;
    }
    return call_admin(choice,
                      {.method = "PUT", .path = "/v1/backup-schedule", .body = api::write(body)});
}

Result<int> run_coordinator_backups(const Reader& read, const ClusterChoice& choice,
                                    Terminal& terminal) {
    TRY(const auto answer, read_or_set_schedule(read, choice));
    const auto& schedule = terminal.result() = answer;
    if (schedule["directory"].asString().empty()) {
        terminal.write("scheduled backups are off\n");
        return kExitDone;
    }
    terminal.write(
        fmt::format("the coordinator writes a backup to {} every {} and keeps the newest {}\n",
                    printable(schedule["directory"].asString()),
                    format_duration(std::chrono::seconds(schedule["period_seconds"].asInt64())),
                    schedule["keep"].asInt()));
    for (const auto& file : schedule["backups"]) {
        terminal.write("  " + printable(file.asString()) + "\n");
    }
    if (const auto problem = schedule["problem"].asString(); !problem.empty()) {
        print_warning(terminal, "the backups cannot be listed: " + printable(problem));
    } else if (schedule["current"] == false) {
        terminal.write("a new backup is due; if that lasts, `ballast health` says why\n");
    }
    if (!schedule["encrypted"].asBool()) {
        print_warning(terminal,
                      "the backups are not encrypted and contain the CA key: restrict access to "
                      "them, or use --passphrase-file");
    }
    return kExitDone;
}

}  // namespace

std::vector<CommandSpec> backup_schedule_rows() {
    constexpr std::int64_t kMonth = std::int64_t{30} * 86400;
    return {
        {.path = "coordinator backups",
         .run = run_coordinator_backups,
         .summary = "Let the coordinator write backups on a schedule",
         .text = "Without arguments, shows the schedule and its backups. With DIR, replaces the "
                 "schedule; the first backup follows within seconds, and so does one after each "
                 "change of the configuration, members, CA or credentials. Choose a directory that "
                 "outlives the coordinator's host, such as a network file system. `ballast health` "
                 "reports a backup that fails or is outdated.",
         .arguments = {{.value = value(ValueKind::text, "DIR"),
                        .help =
                            "An existing directory on the coordinator's host, as an absolute path",
                        .required = false}},
         .options = {{.name = "every",
                      .value = duration("DURATION", 60, kMonth),
                      .help = "Time between two backups (default: 1d)"},
                     {.name = "keep",
                      .value = integer("N", 1, 1000),
                      .help = "Number of backups to keep (default: 14)"},
                     passphrase_file_option("Encrypt the backups with the passphrase in this file"),
                     unencrypted_option(),
                     {.name = "off",
                      .value = flag(),
                      .help = "Write no more backups; existing ones stay"},
                     result_output()},
         .examples = {{"ballast coordinator backups /mnt/backups --passphrase-file passphrase.txt",
                       "Write an encrypted backup every day"}},
         .exit_codes = {{0, "the schedule was shown or set"},
                        {3, "the coordinator is unreachable"},
                        {4,
                         "refused: no passphrase is given, or the coordinator cannot use the "
                         "directory or runs in Kubernetes"}}}};
}

}  // namespace ballast::cli
