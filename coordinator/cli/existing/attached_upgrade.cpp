#include "coordinator/cli/existing/attached_upgrade.hpp"

#include <fmt/format.h>

#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/operations/operation_show.hpp"
#include "coordinator/cli/operations/roll_parts.hpp"
#include "coordinator/cli/operations/run_operation.hpp"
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

// It is null unless an upgrade to this version is unfinished. Errors: refused, if another operation
// is.
Result<Json::Value> unfinished_upgrade(const ClusterChoice& choice, const Json::Value& request) {
    TRY(const auto id, active_operation(choice));
    if (id.empty()) {
        return Json::Value();
    }
    TRY(auto operation, ask(choice, {.target = "/v1/operations/" + id}));
    const auto& options = std::as_const(operation)["options"];
    if (options["kafka_version"] != request["kafka_version"] ||
        options["role"] != request["role"] || is_moving(operation)) {
        return fail(ErrorKind::refused,
                    fmt::format("{0} has not ended; wait for it with `ballast operations watch "
                                "{0}`, or cancel it with `ballast operations cancel {0}`",
                                id),
                    "OPERATION_ACTIVE");
    }
    return operation;
}

}  // namespace

Result<int> upgrade_attached(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    TRY(const auto folder, find_cluster(choice.name, choice.dir));
    const auto version = read.text("to").value_or("");
    start_operation_result(read.flag("dry-run"), terminal);
    TRY(const auto attachment, with_upgrade_command(folder, read, version));
    Json::Value request;
    request["kind"] = "roll";
    request["kafka_version"] = version;
    request["role"] = read.text("role").value_or("all");
    request["allow_unavailable"] = read.flag("allow-unavailable");
    request["allow_client_errors"] = read.flag("allow-client-errors");
    if (read.flag("dry-run")) {
        TRY(const auto plan, ask_roll_plan(request, choice));
        terminal.result()["plan"] = plan;
        terminal.write(answer_preview_page(plan, terminal));
        return plan["refused"].size() == 1 && plan["refused"][0]["code"] == "NOTHING_TO_DO"
                   ? kExitDone
                   : plan_exit_code(plan);
    }
    TRY(const auto earlier, unfinished_upgrade(choice, request));
    if (read.flag("restart-command")) {
        TRY_VOID(coordinator::write_attachment(folder, attachment));
    }
    request["reason"] = read.text("reason").value_or("upgrade to Kafka " + version);
    OperationRun run{.request = request, .waiting = read_waiting(read)};
    run.report_failure = [&](const Error& error) {
        if (error.code != "NOTHING_TO_DO") {
            return report_not_begun(error, terminal);
        }
        terminal.write(error.message + "\n");
        return kExitDone;
    };
    if (!earlier.isNull()) {
        const auto id = earlier["id"].asString();
        terminal.write(fmt::format("continuing {}, which has the same goal\n", id));
        run.begin = [id](const Coordinator& coordinator) {
            return ask_coordinator(
                coordinator,
                {.method = "POST", .target = "/v1/operations/" + id + "/resume", .body = "{}"});
        };
    }
    const int code = run_operation(run, choice, terminal);
    if (std::as_const(terminal.result())["operation"]["state"] == "DONE") {
        terminal.write(
            request["role"] == "controller"
                ? "next: repeat the command without --role, to upgrade the brokers\n"
                : "next: when you trust the new version, run `ballast upgrade finalize`\n");
    }
    return code;
}

}  // namespace ballast::cli
