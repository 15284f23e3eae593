// roll and plan roll.
#include "coordinator/cli/frame/command.hpp"

#include <algorithm>
#include <chrono>
#include <iterator>

#include "common/base/json.hpp"
#include "coordinator/cli/client/chosen_nodes.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/operations/operation_exit_codes.hpp"
#include "coordinator/cli/operations/operation_watch.hpp"
#include "coordinator/cli/operations/roll_parts.hpp"
#include "coordinator/cli/operations/run_change.hpp"
#include "coordinator/cli/operations/run_operation.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/output/preview_page.hpp"
#include "coordinator/platform/attached/attachment.hpp"
#include "coordinator/preview/plan_previews.hpp"
#include "coordinator/state/cluster_index.hpp"

namespace ballast::cli {
namespace {

constexpr std::int64_t kMaxSpare = 30;
constexpr std::string_view kRollUnavailableHelp =
    "Also restart brokers with partitions that can never spare a replica (replication "
    "factor 1, or not above min.insync.replicas); the plan lists the partitions that "
    "become unavailable";

// The body of POST /v1/plan, which is also the greater part of that of POST /v1/operations.
api::RollRequest roll_request(const Reader& read) {
    const auto parallel = read.integer("max-parallel");
    return granted(
        api::RollRequest{.role = read.text("role").value_or("all"),
                         .nodes = read.texts("node"),
                         .max_parallel = parallel ? Json::Value(*parallel) : Json::Value("auto"),
                         .spare = read.integer("spare").value_or(0)},
        {}, read);
}

std::string roll_preview_page(const api::Plan& plan, const Terminal& terminal) {
    return preview_page(*plan.preview, terminal);
}

Result<int> run_plan_roll(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    const auto request = roll_request(read);
    TRY_VOID(find_nodes_of(choice, *request.nodes, *request.role));
    TRY(auto plan, ask_roll_plan(request, choice));
    // A stored restart command that is about to be replaced is no reason to refuse.
    const auto is_replaced = [&](const auto& one) {
        return read.flag("restart-command") && one.code == kAmbiguousCommand;
    };
    std::erase_if(plan.refused, is_replaced);
    auto& preview = plan.preview.edit();
    const auto is_lifted = [&](const Objection& one) {
        return is_replaced(one) || (read.flag("supersede") && one.option == "supersede");
    };
    if (std::erase_if(preview.refusals, is_lifted) > 0 && preview.refusals.empty()) {
        preview = roll_preview(plan);
    }
    print_or_report<api::Plan>(plan, read.output(), roll_preview_page, terminal);
    // Another operation that is in the way fails only a dry run.
    const int code = plan_exit_code(plan);
    return code == kExitDone && read.flag("dry-run") && !check_not_refused(preview) ? kExitRefused
                                                                                    : code;
}

// The command goes into a local file, because the API must not let anyone run programs.
Result<void> settle_restart_command(const Reader& read, const ClusterChoice& choice) {
    const auto command = read.text("restart-command");
    const auto folder = find_cluster(choice.name, choice.dir);
    if (folder && command && is_attached(*folder)) {
        TRY(const auto words, coordinator::parse_restart_command(*command));
        TRY_VOID(check_restart_command(*folder, words, read.texts("node"),
                                       read.text("role").value_or("all")));
    }
    if (!folder || read.flag("dry-run")) {
        return {};
    }
    if (command) {
        // A roll that is running must not continue with the command of one that is refused.
        TRY(const auto active, active_operation(choice));
        return active.empty() || read.flag("supersede")
                   ? coordinator::set_restart_command(*folder, *command)
                   : Result<void>();
    }
    const auto attachment = coordinator::read_attachment(*folder);
    if (attachment && attachment->restart_command.empty()) {
        return fail(ErrorKind::invalid,
                    "an attached cluster needs --restart-command, such as 'ssh {host} sudo "
                    "systemctl restart kafka'");
    }
    return {};
}

Result<int> run_roll_command(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    TRY_VOID(settle_restart_command(read, choice));
    if (read.flag("dry-run")) {
        return run_plan_roll(read, choice, terminal);
    }
    auto request = roll_request(read);
    TRY_VOID(find_nodes_of(choice, *request.nodes, *request.role));
    request.reason = read.text("reason").value_or("");
    request.progress_deadline_seconds =
        std::chrono::ceil<std::chrono::seconds>(read.duration("progress-deadline")).count();
    request.supersede = read.flag("supersede");
    return run_operation(
        {.request = api::write(request), .waiting = read_waiting(read), .format = read.output()},
        choice, terminal);
}

std::vector<OptionSpec> with_roll_options(std::vector<OptionSpec> more) {
    std::vector<OptionSpec> options{
        {.name = "role",
         .value = choice("ROLE", {"kafka", "zookeeper", "controller", "all"}),
         .fallback = "all",
         .help = "Restart only the nodes with this role"},
        {.name = "node",
         .value = value(ValueKind::node, "NODE"),
         .help = "Restart only these nodes",
         .repeatable = true},
        {.name = "max-parallel",
         .value = integer_or("N|auto", 1, kMaxBrokers, "auto"),
         .fallback = "auto",
         .help = "Maximum number of brokers to restart at once; auto restarts as many as is safe"},
        {.name = "spare",
         .value = integer("K", 0, kMaxSpare),
         .help = "Require every partition to tolerate K more broker failures during the restart "
                 "(default: 0)"}};
    std::ranges::move(more, std::back_inserter(options));
    return options;
}

CommandSpec plan_roll_spec() {
    return {.path = "plan roll",
            .run = run_plan_roll,
            .summary = "Show the batches of a rolling restart",
            .text =
                "Shows each batch and why it is safe, and changes nothing. Brokers share a batch "
                "if every partition can spare all of them at once; the active controller restarts "
                "last. ZooKeeper servers restart one at a time, the leader last, and never "
                "together with brokers. Nodes that cannot be restarted safely are listed with the "
                "affected partitions.",
            .options = with_roll_options({risk_option(Risk::unavailable, kRollUnavailableHelp),
                                          output({"text", "json", "yaml"})}),
            .examples = {{"ballast plan roll", "Plan a restart of all nodes"},
                         {"ballast plan roll --role kafka --max-parallel 1",
                          "Plan a restart of the brokers, one at a time"},
                         {"ballast plan roll --node kafka-1 kafka-2 -o json",
                          "Print the plan for two brokers as JSON"}},
            .exit_codes = {{0, "every node can be restarted"},
                           {1, "there is no such node"},
                           {3, kNoCoordinator},
                           {4, "at least one node cannot be restarted safely"}}};
}

CommandSpec roll_spec() {
    return {
        .path = "roll",
        .run = run_roll_command,
        .summary = "Perform a safe rolling restart",
        .text =
            "Restarts the nodes in batches while the cluster keeps serving clients. ZooKeeper "
            "servers or dedicated controllers restart one at a time, followers before the leader. "
            "Brokers restart as many at a time as every partition can spare. The next batch starts "
            "when the previous one is back in sync and leads its partitions again.\nIf the restart "
            "is not safe now, it is refused and the affected partitions are listed. If it becomes "
            "unsafe later, the operation waits. If a node does not recover, the operation halts "
            "and restarts no other node.",
        .options = with_roll_options(
            {restart_command(),
             {.name = "progress-deadline",
              .value = duration("DURATION", 30, 86'400),
              .fallback = "15m",
              .help = "Halt if a restarted node makes no progress for this long (30s to 24h)"},
             {.name = "supersede",
              .value = flag(),
              .help =
                  "Replace an operation that is paused, or is waiting with no restart in progress"},
             output({"text", "json", "yaml"})}),
        .operation =
            OperationSpec{
                .plans = true, .restarts = true, .unavailable_help = kRollUnavailableHelp},
        .examples = {{"ballast roll --wait", "Restart all nodes and follow the progress"},
                     {"ballast roll --role kafka --max-parallel 1 --reason 'new kernel'",
                      "Restart the brokers one at a time"},
                     {"ballast roll --node kafka-1 kafka-2 --dry-run",
                      "Show how two brokers would be restarted"}},
        .exit_codes = {
            {0, "the rolling restart has started; with --wait, it is done"},
            {1,
             "there is no such node; with --wait, the operation was paused, halted or cancelled"},
            {3, kNoCoordinator},
            {4, kOperationRefused},
            {5, kOperationTimedOut}}};
}

}  // namespace

std::vector<CommandSpec> roll_rows() {
    return {plan_roll_spec(), roll_spec()};
}

}  // namespace ballast::cli
