// `ballast operations`: list, watch and control the operations of the coordinator.
#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "common/base/display_width.hpp"
#include "common/base/json.hpp"
#include "common/base/text.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/operations/operation_exit_codes.hpp"
#include "coordinator/cli/operations/operation_pages.hpp"
#include "coordinator/cli/operations/operation_show.hpp"
#include "coordinator/cli/operations/run_change.hpp"
#include "coordinator/cli/operations/run_operation.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/output/preview_page.hpp"
#include "coordinator/reconcile/maintenance_stages.hpp"

namespace ballast::cli {
namespace {

// "roll-12".
bool is_operation(std::string_view id) {
    return !id.empty() && std::ranges::all_of(id, [](char letter) {
        return letter == '-' || is_digit(letter) || (letter >= 'a' && letter <= 'z');
    });
}

// The one that is not over, else the last one. A drain is chosen only if nothing else has run since
// it began, so that a late `cancel` of another operation does not end it.
Result<std::string> find_id(const Coordinator& coordinator, const std::string& given) {
    if (!given.empty()) {
        return is_operation(given)
                   ? Result<std::string>(given)
                   : fail(ErrorKind::not_found, fmt::format("there is no operation {}", given));
    }
    TRY(const auto operations, list_operations(coordinator));
    if (operations.empty()) {
        return fail(ErrorKind::not_found, "no operation has run on this cluster yet");
    }
    if (const auto unfinished = std::ranges::find_if(operations, blocks_others);
        unfinished != operations.end()) {
        return unfinished->id;
    }
    const auto& newest = operations.front();
    for (const auto& other : operations) {
        if (newest.kind == "drain" && *other.ended > newest.created) {
            return other.id;
        }
    }
    return newest.id;
}

struct ChosenOperation {
    Coordinator coordinator;
    std::string id;
};

Result<ChosenOperation> chosen_operation(const Reader& read, Result<Coordinator> found) {
    TRY(auto coordinator, std::move(found));
    TRY(auto id, find_id(coordinator, read.all_arguments().empty() ? "" : read.argument()));
    return ChosenOperation{std::move(coordinator), std::move(id)};
}

template <auto page>
Result<int> print_operation(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    TRY(const auto chosen, chosen_operation(read, coordinator_of(choice)));
    return print_or_report(get_operation(chosen.coordinator, chosen.id), read.output(), page,
                           terminal);
}

Result<api::Operation> request_steering(std::string_view verb, const Reader& read,
                                        const Coordinator& server, Terminal& terminal) {
    TRY(const auto chosen, chosen_operation(read, server));
    TRY(auto operation, steer_operation(chosen.coordinator, chosen.id, verb));
    if (verb == "pause" && operation.state == "PAUSING" && operation.moves.is_set()) {
        terminal.write_error(
            "note: partitions that are already being copied finish first; to abort them and move "
            "the finished ones back, run `ballast operations cancel`\n");
    }
    if (operation.state == "CANCELLING" && operation.kind == "maintenance") {
        if (const auto staged = coordinator::read_staged(api::write(operation))) {
            terminal.write_error(terminal.suggested(
                fmt::format("note: {}\n", printable(cancel_consequence(*staged)))));
        }
    }
    return operation;
}

// `operations pause`, `resume` and `cancel`.
Result<int> steer(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    const auto verb = read.path().substr(read.path().find(' ') + 1);
    if (read.flag("dry-run")) {
        TRY(const auto chosen, chosen_operation(read, coordinator_of(choice)));
        return report_dry_run(
            ask_for_preview(choice, fmt::format("/v1/plan/operations/{}/{}", chosen.id, verb)),
            terminal);
    }
    return run_operation(
        {.waiting = read_waiting(read),
         .format = read.output(),
         .wanted_state = verb == "pause"    ? "PAUSED"
                         : verb == "resume" ? "DONE"
                                            : "CANCELLED",
         .begin =
             [&](const Coordinator& server) {
                 return request_steering(verb, read, server, terminal);
             },
         .report_failure = [&](const Error& error) { return report_error(terminal, error); }},
        choice, terminal);
}

int run_operations_list(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    return print_or_report(get<api::Operations>(choice, "/v1/operations"), read.output(),
                           operation_list_page, terminal);
}

Result<int> run_operations_watch(const Reader& read, const ClusterChoice& choice,
                                 Terminal& terminal) {
    const auto deadline = read_deadline(read);
    TRY(const auto chosen, chosen_operation(read, coordinator_of(choice)));
    return show_operation(chosen.coordinator, chosen.id, read.output(), Told::each_change, deadline,
                          terminal);
}

Result<int> run_operations_rollback(const Reader& read, const ClusterChoice& choice,
                                    Terminal& terminal) {
    TRY(const auto chosen, chosen_operation(read, coordinator_of(choice)));
    TRY(const auto plan, api::read<api::Diff>(ask_for_preview(
                             choice, fmt::format("/v1/plan/operations/{}/rollback", chosen.id))));
    return run_change(
        {.preview = *plan.preview, .is_sent_anyway = true}, read, terminal,
        [&](const Accepted& accepted) {
            const auto request =
                granted(api::RollbackRequest{.reason = read.text("reason")}, accepted, read);
            const auto begin = [&](const Coordinator& server) {
                return steer_operation(server, chosen.id, "rollback", api::write(request));
            };
            const int code =
                run_operation({.waiting = read_waiting(read), .begin = begin}, choice, terminal);
            flatten_operation_result(terminal);
            return code;
        });
}

ArgumentSpec one_operation() {
    return {.value = value(ValueKind::text, "ID"),
            .help =
                "An operation ID, such as roll-3 (default: the active operation, or else the most "
                "recent one)",
            .required = false};
}

CommandSpec list_spec() {
    return {.path = "operations list",
            .run = run_operations_list,
            .summary = "List operations, newest first",
            .text = "The coordinator keeps the last 100 operations.",
            .options = {output({"table", "json", "yaml"})},
            .examples = {{"ballast operations list", "List the recent operations"}},
            .exit_codes = {{0, "the list was printed"}, {3, kNoCoordinator}}};
}

CommandSpec about_one(std::string_view path, const Handler& run, std::string_view summary,
                      std::string_view text, ExampleSpec example) {
    return {.path = path,
            .run = run,
            .summary = summary,
            .text = text,
            .arguments = {one_operation()},
            .options = {output({"text", "json", "yaml"})},
            .examples = {example},
            .exit_codes = {{0, "the operation was printed"},
                           {1, "there is no such operation"},
                           {3, kNoCoordinator}}};
}

// A command that changes the course of an operation. The texts are the meanings of exit codes.
CommandSpec steering(CommandSpec command, std::string_view success, std::string_view failure,
                     std::string_view refusal) {
    command.operation = OperationSpec{.starts = false, .plans = true};
    command.exit_codes = {
        {0, success}, {1, failure}, {3, kNoCoordinator}, {4, refusal}, {5, kOperationTimedOut}};
    return command;
}

CommandSpec watch_spec() {
    auto watch =
        about_one("operations watch", run_operations_watch, "Follow an operation until it finishes",
                  "Prints the progress of the operation until it is done, paused, halted "
                  "or cancelled. Ctrl-C stops watching, but does not stop the operation. "
                  "With -o json, each change is printed as one line.",
                  {"ballast operations watch", "Follow the current operation"});
    watch.options.insert(watch.options.begin(),
                         timeout("", "Stop watching after this time (default: no limit)"));
    watch.exit_codes = {{0, "the operation is done"},
                        {1,
                         "the operation was paused, halted or cancelled, there is no such "
                         "operation, or you pressed Ctrl-C"},
                        {3, kNoCoordinator},
                        {5, kOperationTimedOut}};
    return watch;
}

CommandSpec rollback_spec() {
    auto command = steering(
        about_one(
            "operations rollback", run_operations_rollback, "Roll back a configuration change",
            "Starts a new operation that applies the cluster configuration from before the given "
            "one, with the same safety checks as `ballast apply`. It also undoes a cancelled or "
            "failed apply on the nodes that it has already changed. The rollback is refused if "
            "another configuration has been applied since.\nA rollback that can lose records, for "
            "example by restoring a shorter retention, needs --accept-loss. One that "
            "weakens security needs --allow-less-security.",
            {"ballast operations rollback apply-3 --wait", "Undo the change that apply-3 made"}),
        "the rollback has started; with --wait, it is done",
        "there is no such operation; with --wait, the rollback was paused, halted or cancelled",
        "refused: the operation is still in progress or did not change the configuration, the "
        "configuration has changed since, or the rollback is not safe now or was not confirmed");
    command.operation = OperationSpec{.plans = true, .restarts = true};
    return with_consents(std::move(command));
}

}  // namespace

std::vector<CommandSpec> operation_rows() {
    return {

        list_spec(),
        about_one("operations show", print_operation<operation_page>,
                  "Show the progress of an operation",
                  "Shows the state of the operation and of each of its nodes, what it is waiting "
                  "for, and the estimated time left.",
                  {"ballast operations show roll-3", "Show the operation roll-3"}),
        watch_spec(),
        about_one("operations explain", print_operation<operation_story>,
                  "Show the steps of an operation and their reasons",
                  "Lists each batch with the reason why it was chosen, anything that was refused, "
                  "and what the operation is waiting for.",
                  {"ballast operations explain", "Find out why the current operation is waiting"}),
        steering(about_one("operations pause", steer, "Pause an operation after the current batch",
                           "Restarts that are in progress finish first. If one of those nodes does "
                           "not recover, the operation halts instead.",
                           {"ballast operations pause --wait",
                            "Pause, and wait until the operation is paused"}),
                 "the pause was requested; with --wait, the operation is paused or done",
                 "there is no such operation; with --wait, it was halted or cancelled",
                 "refused: the operation is not running"),
        steering(
            about_one("operations resume", steer, "Resume a paused or halted operation",
                      "Nodes that the operation has already restarted are not restarted again.",
                      {"ballast operations resume --wait",
                       "Resume, and follow the operation to its end"}),
            "the operation was resumed; with --wait, it is done",
            "there is no such operation; with --wait, it was paused, halted or cancelled",
            "refused: the operation is not paused or halted"),
        steering(
            about_one("operations cancel", steer, "Cancel an operation after the current batch",
                      "Restarts that are in progress finish first. A node that does not "
                      "recover is left as it is; inspect it with `ballast node show`. "
                      "Cancelling a rebalance moves its partitions back.",
                      {"ballast operations cancel --wait",
                       "Cancel, and wait until the operation has ended"}),
            "the cancellation was requested; with --wait, the operation has ended",
            "there is no such operation, or you pressed Ctrl-C",
            "refused: the operation has already ended"),
        rollback_spec()};
}

}  // namespace ballast::cli
