// The rows of the command table for operations.
#include <algorithm>
#include <iterator>

#include "coordinator/cli/frame/command_specs.hpp"
#include "coordinator/cli/operations/operation_exit_codes.hpp"

namespace ballast::cli {
namespace {

constexpr std::int64_t kMaxSpare = 30;

ArgumentSpec one_operation() {
    return {.value = value(ValueKind::text, "ID"),
            .help =
                "An operation ID, such as roll-3 (default: the active operation, or else the most "
                "recent one)",
            .required = false};
}

CommandSpec roll() {
    return {
        .path = "roll",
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
            {operation_reason(),
             {.name = "progress-deadline",
              .value = duration("DURATION", 30, 86'400),
              .fallback = "15m",
              .help = "Halt if a restarted node makes no progress for this long (30s to 24h)"},
             {.name = "supersede",
              .value = flag(),
              .help =
                  "Replace an operation that is paused, or is waiting with no restart in progress"},
             {.name = "dry-run",
              .value = flag(),
              .help = "Only show the plan, like `ballast plan roll`"},
             wait_for_end(),
             wait_timeout(),
             output({"text", "json", "yaml"})}),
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

CommandSpec list() {
    return {.path = "operations list",
            .summary = "List operations, newest first",
            .text = "The coordinator keeps the last 100 operations.",
            .options = {output({"table", "json", "yaml"})},
            .examples = {{"ballast operations list", "List the recent operations"}},
            .exit_codes = {{0, "the list was printed"}, {3, kNoCoordinator}}};
}

CommandSpec about_one(std::string_view path, std::string_view summary, std::string_view text,
                      ExampleSpec example) {
    return {.path = path,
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
    command.options.insert(command.options.begin(), {wait_for_end(), wait_timeout()});
    command.exit_codes = {
        {0, success}, {1, failure}, {3, kNoCoordinator}, {4, refusal}, {5, kOperationTimedOut}};
    return command;
}

CommandSpec watch_spec() {
    auto watch = about_one("operations watch", "Follow an operation until it finishes",
                           "Prints the progress of the operation until it is done, paused, halted "
                           "or cancelled. Ctrl-C stops watching, but does not stop the operation. "
                           "With -o json, each change is printed as one line.",
                           {"ballast operations watch", "Follow the current operation"});
    auto limit = wait_timeout();
    limit.help = "Stop watching after this time (default: no limit)";
    watch.options.insert(watch.options.begin(), limit);
    watch.exit_codes = {{0, "the operation is done"},
                        {1,
                         "the operation was paused, halted or cancelled, there is no such "
                         "operation, or you pressed Ctrl-C"},
                        {3, kNoCoordinator},
                        {5, kOperationTimedOut}};
    return watch;
}

}  // namespace

OptionSpec operation_reason() {
    return {.name = "reason",
            .value = value(ValueKind::text, "TEXT"),
            .help = "A reason to record with the operation and in the events"};
}

OptionSpec wait_for_end() {
    return {.name = "wait",
            .value = flag(),
            .help = "Show the progress and wait until the operation finishes"};
}

OptionSpec wait_timeout() {
    return timeout("",
                   "Wait at most this long, then exit with 5 while the work continues; implies "
                   "--wait (default: no limit)");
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
                 "(default: 0)"},
        {.name = "allow-unavailable",
         .value = flag(),
         .help = "Also restart brokers with partitions that can never spare a replica (replication "
                 "factor 1, or not above min.insync.replicas); the plan lists the partitions that "
                 "become unavailable"}};
    std::ranges::move(more, std::back_inserter(options));
    return options;
}

std::vector<CommandSpec> roll_commands() {
    return {
        roll(),
        list(),
        about_one("operations show", "Show the progress of an operation",
                  "Shows the state of the operation and of each of its nodes, what it is waiting "
                  "for, and the estimated time left.",
                  {"ballast operations show roll-3", "Show the operation roll-3"}),
        watch_spec(),
        about_one("operations explain", "Show the steps of an operation and their reasons",
                  "Lists each batch with the reason why it was chosen, anything that was refused, "
                  "and what the operation is waiting for.",
                  {"ballast operations explain", "Find out why the current operation is waiting"}),
        steering(about_one("operations pause", "Pause an operation after the current batch",
                           "Restarts that are in progress finish first. If one of those nodes does "
                           "not recover, the operation halts instead.",
                           {"ballast operations pause --wait",
                            "Pause, and wait until the operation is paused"}),
                 "the pause was requested; with --wait, the operation is paused or done",
                 "there is no such operation; with --wait, it was halted or cancelled",
                 "refused: the operation is not running"),
        steering(
            about_one("operations resume", "Resume a paused or halted operation",
                      "Nodes that the operation has already restarted are not restarted again.",
                      {"ballast operations resume --wait",
                       "Resume, and follow the operation to its end"}),
            "the operation was resumed; with --wait, it is done",
            "there is no such operation; with --wait, it was paused, halted or cancelled",
            "refused: the operation is not paused or halted"),
        steering(about_one("operations cancel", "Cancel an operation after the current batch",
                           "Restarts that are in progress finish first. A node that does not "
                           "recover is left as it is; inspect it with `ballast node show`. "
                           "Cancelling a rebalance moves its partitions back.",
                           {"ballast operations cancel --wait",
                            "Cancel, and wait until the operation has ended"}),
                 "the cancellation was requested; with --wait, the operation has ended",
                 "there is no such operation, or you pressed Ctrl-C",
                 "refused: the operation has already ended"),
        steering(
            about_one("operations rollback", "Roll back a configuration change",
                      "Starts a new operation that applies the cluster configuration from before "
                      "the given one, with the same safety checks as `ballast apply`. The rollback "
                      "is refused if another configuration has been applied since.",
                      {"ballast operations rollback apply-3 --wait",
                       "Undo the change that apply-3 made"}),
            "the rollback has started; with --wait, it is done",
            "there is no such operation; with --wait, the rollback was paused, halted or cancelled",
            "refused: the operation is still in progress or did not change the configuration, the "
            "configuration has changed since, or the rollback is not safe now")};
}

}  // namespace ballast::cli
