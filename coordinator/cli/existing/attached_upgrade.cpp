#include "coordinator/cli/existing/attached_upgrade.hpp"

#include <fmt/format.h>

#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/operations/operation_show.hpp"
#include "coordinator/cli/operations/roll_parts.hpp"
#include "coordinator/cli/operations/run_change.hpp"
#include "coordinator/cli/operations/run_operation.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/output/preview_page.hpp"
#include "coordinator/platform/attached/attachment.hpp"
#include "coordinator/state/cluster_index.hpp"

namespace ballast::cli {
namespace {

// The command goes into a local file, because the API must not let anyone run programs.
Result<coordinator::Attachment> with_upgrade_command(const ClusterFolder& folder,
                                                     const Reader& read,
                                                     const std::string& version) {
    TRY(auto attachment, coordinator::read_attachment(folder));
    if (const auto text = read.text("restart-command")) {
        TRY(attachment.upgrade_command, coordinator::parse_restart_command(*text, true));
        attachment.upgrade_version = version;
    }
    const auto command = attachment.command_for(version);
    if (command.empty() && !read.flag("dry-run")) {
        return fail(ErrorKind::invalid,
                    "an attached cluster needs --restart-command, such as 'ssh {host} sudo "
                    "switch-kafka {version}'");
    }
    TRY_VOID(check_restart_command(folder, command, {}, read.text("role").value_or("all")));
    return attachment;
}

// Returns the ID of an unfinished upgrade to this version, or an empty text. Errors: refused, if
// another operation is unfinished.
Result<std::string> unfinished_upgrade(const ClusterChoice& choice,
                                       const api::RollRequest& request) {
    TRY(auto id, active_operation(choice));
    if (id.empty()) {
        return id;
    }
    TRY(const auto operation, get<api::Operation>(choice, "/v1/operations/" + id));
    if (*operation.options.kafka_version != *request.kafka_version ||
        operation.options.role != *request.role || is_moving(operation.state)) {
        return fail(ErrorKind::refused,
                    fmt::format("{0} has not ended; wait for it with `ballast operations watch "
                                "{0}`, or cancel it with `ballast operations cancel {0}`",
                                id),
                    "OPERATION_ACTIVE");
    }
    return id;
}

}  // namespace

Result<int> upgrade_attached(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    TRY(const auto folder, find_cluster(choice.name, choice.dir));
    const auto version = read.text("to").value_or("");
    start_operation_result(read.flag("dry-run"), terminal);
    TRY(const auto attachment, with_upgrade_command(folder, read, version));
    auto request =
        granted(api::RollRequest{.role = read.text("role").value_or("all"),
                                 .kafka_version = version,
                                 .allow_client_errors = read_consent(read).client_errors},
                {}, read);
    if (read.flag("dry-run")) {
        TRY(const auto plan, ask_roll_plan(request, choice));
        terminal.result()["plan"] = api::write(plan);
        terminal.write(preview_page(*plan.preview, terminal));
        return plan.refused.size() == 1 && plan.refused.front().code == "NOTHING_TO_DO"
                   ? kExitDone
                   : plan_exit_code(plan);
    }
    TRY(const auto earlier, unfinished_upgrade(choice, request));
    if (read.flag("restart-command")) {
        TRY_VOID(coordinator::write_attachment(folder, attachment));
    }
    request.reason = read.text("reason").value_or("upgrade to Kafka " + version);
    OperationRun run{.request = api::write(request), .waiting = read_waiting(read)};
    run.report_failure = [&](const Error& error) {
        if (error.code != "NOTHING_TO_DO") {
            return report_refused(error, terminal);
        }
        terminal.write(error.message + "\n");
        return kExitDone;
    };
    if (!earlier.empty()) {
        terminal.write(fmt::format("continuing {}, which has the same goal\n", earlier));
        run.begin = [&](const Coordinator& coordinator) {
            return steer_operation(coordinator, earlier, "resume");
        };
    }
    const int code = run_operation(run, choice, terminal);
    if (last_operation(terminal).state == "DONE") {
        terminal.write(
            *request.role == "controller"
                ? "next: repeat the command without --role, to upgrade the brokers\n"
                : "next: when you trust the new version, run `ballast upgrade finalize`\n");
    }
    return code;
}

}  // namespace ballast::cli
