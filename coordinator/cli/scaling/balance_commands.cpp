// rebalance and plan rebalance.
#include <algorithm>
#include <iterator>

#include "common/base/files.hpp"
#include "common/base/json.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/operations/operation_exit_codes.hpp"
#include "coordinator/cli/operations/run_operation.hpp"
#include "coordinator/cli/operations/staged_operation.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/scaling/balance_requests.hpp"
#include "coordinator/cli/scaling/reassignment_file.hpp"
#include "coordinator/contract/codec.hpp"
#include "coordinator/reconcile/log_dir_stages.hpp"

namespace ballast::cli {
namespace {

constexpr std::int64_t kMostReplicas = 32;

struct RebalanceOptions {
    std::vector<std::string> exclude;  // topics
    std::vector<std::string> leave;    // nodes
    std::string topic;
    int replicas = 0;
    bool leaders = false;
    bool disks = false;  // of each broker by itself; nothing else
    std::string empty;   // one of these, that gives all it has to the others
    std::string plan;    // a file
    std::string throttle;
    std::string reason;
    bool dry_run = false;
    OutputFormat output = OutputFormat::text;
    bool yes = false;  // do not ask before a replication factor is lowered
    Waiting waiting = {};
};

Result<Json::Value> request_of(const RebalanceOptions& options) {
    if (const auto throttle = parse_throttle(options.throttle); !throttle) {
        return std::unexpected(throttle.error());
    }
    Json::Value request;
    request["leave"] = text_array(options.leave);
    request["exclude"] = text_array(options.exclude);
    request["leaders"] = options.leaders;
    if (options.disks) {
        if (!options.leave.empty() || !options.topic.empty() || options.leaders ||
            !options.plan.empty()) {
            return fail(ErrorKind::invalid,
                        "--disks and --empty move replicas only within a broker, so they cannot be "
                        "combined with --leave, --topic, --leaders or --plan");
        }
        request["disks"] = true;
        request["empty"] = options.empty;
    }
    if (options.topic.empty() != (options.replicas == 0)) {
        return fail(ErrorKind::invalid, "--topic and --replication-factor must be used together");
    }
    if (!options.topic.empty()) {
        request["topic"] = options.topic;
        request["replicas"] = options.replicas;
    }
    if (!options.plan.empty()) {
        TRY(const auto text, read_file(options.plan, kLargestPlan));
        auto plan = parse_reassignment_file(text);
        if (!plan) {
            return std::unexpected(in_context(plan.error(), options.plan));
        }
        request["plan"] = *std::move(plan);
    }
    return request;
}

Json::Value emptying_request(const RebalanceOptions& options) {
    return contract::request_body(
        contract::EmptyLogDir{.log_dir = options.empty,
                              .exclude = options.exclude,
                              .throttle = parse_throttle(options.throttle).value_or("auto")},
        fmt::format("{} --empty {}",
                    options.reason.empty() ? "ballast rebalance" : options.reason + ":",
                    options.empty));
}

int empty_directory(const RebalanceOptions& options, const ClusterChoice& choice,
                    Terminal& terminal) {
    const auto request = emptying_request(options);
    if (const auto plan = plan_staged(request, choice); !plan) {
        return report_error(terminal, plan.error());
    }
    const auto waiting = options.waiting.by_default();
    const int code = run_operation({.request = request, .waiting = waiting}, choice, terminal);
    if (!waiting.waits()) {
        return code;
    }
    // The result is the last round of moves, or null if nothing had to move.
    const auto whole = std::exchange(terminal.result()["operation"], Json::Value());
    if (const auto moves = whole["stages"][0]["operation"].asString(); !moves.empty()) {
        terminal.result()["operation"] =
            ask(choice, {.target = "/v1/operations/" + moves}).value_or(whole);
    }
    return whole["code"] == coordinator::kMetadataLogRemains || whole["code"] == "TOO_MANY_ATTEMPTS"
               ? kExitRefused
               : code;
}

// Any other exit code than kExitDone means that the rebalance must not begin.
int confirm_fewer_replicas(Json::Value& request, const RebalanceOptions& options,
                           const ClusterChoice& choice, Terminal& terminal) {
    const auto plan = ask_for_plan(request, choice);
    if (!plan) {
        return report_error(terminal, plan.error());
    }
    if ((*plan)["warnings"].empty() || !(*plan)["refused"].empty()) {
        return kExitDone;
    }
    terminal.write_error(warning_lines(*plan));
    if (!options.yes && !terminal.confirm("Replicas will be deleted.", "yes")) {
        return report_error(
            terminal,
            {ErrorKind::refused, "the change was not confirmed, so nothing was changed", {}},
            "type yes at the prompt, or add --yes");
    }
    request["accept_fewer_replicas"] = true;
    return kExitDone;
}

int run_rebalance(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    const RebalanceOptions options{
        .exclude = read.texts("exclude"),
        .leave = read.texts("leave"),
        .topic = read.text("topic").value_or(""),
        .replicas = read.integer("replication-factor").value_or(0),
        .leaders = read.flag("leaders"),
        .disks =
            read.path() == "rebalance" && (read.flag("disks") || read.text("empty").has_value()),
        .empty = read.path() == "rebalance" ? read.text("empty").value_or("") : "",
        .plan = read.text("plan").value_or(""),
        .throttle = read.text("throttle").value_or("auto"),
        .reason = read.text("reason").value_or(""),
        .dry_run = read.flag("dry-run") || read.path().starts_with("plan"),
        .output = read.output(),
        .yes = read.path() == "rebalance" && read.flag("yes"),
        .waiting = read_waiting(read)};
    auto request = request_of(options);
    if (!request) {
        return report_error(terminal, request.error());
    }
    if (options.dry_run && !options.empty.empty() && !is_structured(options.output)) {
        return report_staged_dry_run(plan_staged(emptying_request(options), choice), terminal);
    }
    if (options.dry_run) {
        return plan_rebalance(*request, read.flag("dry-run"), options.output, choice, terminal);
    }
    terminal.collect_result();
    start_operation_result(false, terminal);
    if (!options.topic.empty() || !options.plan.empty()) {
        if (const int code = confirm_fewer_replicas(*request, options, choice, terminal);
            code != kExitDone) {
            return code;
        }
    }
    (*request)["throttle"] = options.throttle;
    (*request)["reason"] = options.reason;
    const int code =
        options.empty.empty()
            ? begin_rebalance(*std::move(request),
                              options.disks ? options.waiting.by_default() : options.waiting,
                              choice, terminal)
            : empty_directory(options, choice, terminal);
    flatten_operation_result(terminal);
    return code;
}

std::vector<OptionSpec> with_choice(std::vector<OptionSpec> more) {
    std::vector<OptionSpec> options{
        {.name = "exclude",
         .value = value(ValueKind::topic, "TOPIC"),
         .help = "Do not move the replicas of this topic",
         .repeatable = true},
        {.name = "leave",
         .value = value(ValueKind::node, "NODE"),
         .help = "Move all replicas off this broker, even if it is no longer a node of the cluster",
         .repeatable = true},
        {.name = "topic",
         .value = value(ValueKind::topic, "TOPIC"),
         .help = "Only change the replication factor of this topic; requires --replication-factor"},
        {.name = "replication-factor",
         .value = integer("N", 1, kMostReplicas),
         .help = "New replication factor for --topic"},
        {.name = "leaders",
         .value = flag(),
         .help = "Only balance the partition leaders; copy no data"},
        {.name = "plan",
         .value = value(ValueKind::file, "FILE"),
         .help = "Use this reassignment JSON file, or the proposed assignment in the output of "
                 "kafka-reassign-partitions --generate"}};
    std::ranges::move(more, std::back_inserter(options));
    return options;
}

CommandSpec rebalance_spec() {
    return {
        .path = "rebalance",
        .run = run_rebalance,
        .summary = "Reassign partitions to balance the brokers",
        .text =
            "Balances bytes, replicas and leaders across the brokers, aiming for a difference of "
            "at most 5% from the target, and spreads the replicas of each partition over as many "
            "racks as possible. It also spreads each large topic, and brings client traffic within "
            "10% of even, by moving leaders where that is enough. The plan copies close to the "
            "minimum amount of data. A few "
            "partitions are reassigned at a time, under a replication throttle.\nYou can pause and "
            "resume the rebalance with `ballast operations pause` and `ballast operations resume`. "
            "`ballast operations cancel` moves the partitions back if their brokers are serving. "
            "Lowering a replication factor requires confirmation.",
        .options = with_choice(
            {{.name = "disks",
              .value = flag(),
              .help =
                  "Only balance the log directories (JBOD) within each broker; waits by default"},
             {.name = "empty",
              .value = value(ValueKind::text, "DIR"),
              .help =
                  "Like --disks, but also move all replicas out of this log directory so that its "
                  "disk can be removed; exits with 4 if the KRaft metadata log stays there"},
             throttle_option(),
             output({"text", "json", "yaml"})}),
        .operation = OperationSpec{.plans = true},
        .confirms = "Do not ask before lowering a replication factor",
        .examples = {{"ballast rebalance --dry-run", "Show what would move"},
                     {"ballast rebalance --throttle 50MB/s --wait",
                      "Rebalance at a fixed rate and follow the progress"},
                     {"ballast rebalance --leave kafka-2",
                      "Drain a broker before its host is retired"},
                     {"ballast rebalance --empty /mnt/disk2 --throttle 100MB/s",
                      "Drain a log directory before its disk is replaced"},
                     {"ballast rebalance --topic orders --replication-factor 3",
                      "Change the replication factor of a topic"}},
        .exit_codes = {
            {0, "the rebalance has started, or nothing has to move; with --wait, it is done"},
            {1,
             "there is no such broker, topic or file; with --wait, the operation was paused, "
             "halted or cancelled, or skipped partitions"},
            {3, kNoCoordinator},
            {4, "the request was refused or not confirmed; the reason is printed"},
            {5, kOperationTimedOut}}};
}

CommandSpec plan_rebalance_spec() {
    return {.path = "plan rebalance",
            .run = run_rebalance,
            .summary = "Show what a rebalance would move",
            .text =
                "Shows how many partitions would be reassigned and how much data would be copied, "
                "and changes nothing. The output of -o json lists each partition, and is also a "
                "valid input file for kafka-reassign-partitions.",
            .options = with_choice({output({"text", "json", "yaml"})}),
            .examples = {{"ballast plan rebalance", "Show what a rebalance would move"},
                         {"ballast plan rebalance --leave kafka-2 -o json",
                          "Print a reassignment file that drains kafka-2"}},
            .exit_codes = {{0, "the plan was printed"},
                           {1, "there is no such broker, topic or file"},
                           {3, kNoCoordinator},
                           {4, kOperationRefused}}};
}

}  // namespace

std::vector<CommandSpec> balance_rows() {
    return {rebalance_spec(), plan_rebalance_spec()};
}

}  // namespace ballast::cli
