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
#include "coordinator/cli/output/preview_page.hpp"
#include "coordinator/cli/scaling/balance_requests.hpp"
#include "coordinator/cli/scaling/reassignment_file.hpp"
#include "coordinator/reconcile/log_dir_stages.hpp"

namespace ballast::cli {
namespace {

constexpr std::int64_t kMostReplicas = 32;

Result<api::RebalanceRequest> rebalance_request(const Reader& read) {
    api::RebalanceRequest request{.leave = read.texts("leave"),
                                  .exclude = read.texts("exclude"),
                                  .topic = read.text("topic"),
                                  .replicas = read.integer("replication-factor"),
                                  .leaders = read.flag("leaders"),
                                  .reason = read.text("reason").value_or("")};
    TRY(request.throttle, parse_throttle(read.text("throttle").value_or("auto")));
    if (read.flag("disks") || read.flag("empty")) {
        if (read.flag("leave") || read.flag("topic") || read.flag("leaders") || read.flag("plan")) {
            return fail(ErrorKind::invalid,
                        "--disks and --empty move replicas only within a broker, so they cannot be "
                        "combined with --leave, --topic, --leaders or --plan");
        }
        request.disks = true;
        request.empty = read.text("empty").value_or("");
    }
    if (request.topic.is_set() != request.replicas.is_set()) {
        return fail(ErrorKind::invalid, "--topic and --replication-factor must be used together");
    }
    if (const auto file = read.text("plan")) {
        TRY(const auto text, read_file(*file, kLargestPlan));
        const auto plan = api::read<api::PartitionPlan>(parse_reassignment_file(text));
        if (!plan) {
            return std::unexpected(in_context(plan.error(), *file));
        }
        request.plan = *plan;
    }
    return request;
}

std::string rebalance_page(const api::RebalancePlan& plan, const Terminal& terminal) {
    return preview_page(*plan.preview, terminal);
}

// Its JSON is the plan itself, which Kafka's tool can read. Another operation that is in the way
// fails only a dry run.
Result<int> show_rebalance(const api::RebalanceRequest& request, const Reader& read,
                           const ClusterChoice& choice, Terminal& terminal) {
    TRY(const auto plan, ask_for_plan(request, choice));
    print_or_report<api::RebalancePlan>(plan, read.output(), rebalance_page, terminal);
    return !plan.refused.empty() || (read.flag("dry-run") && !check_not_refused(*plan.preview))
               ? kExitRefused
               : kExitDone;
}

Result<int> empty_directory(const api::RebalanceRequest& moves, const Reader& read,
                            const ClusterChoice& choice, Terminal& terminal) {
    const auto request = api::write(api::EmptyLogDirRequest{
        .log_dir = *moves.empty,
        .exclude = moves.exclude,
        .throttle = moves.throttle,
        .reason = fmt::format("{} --empty {}",
                              moves.reason->empty() ? "ballast rebalance" : *moves.reason + ":",
                              *moves.empty)});
    TRY(const auto plan, plan_staged(request, choice));
    if (read.flag("dry-run")) {
        return run_plan(plan, "yes", read, terminal, {});
    }
    const auto waiting = read_waiting(read).by_default();
    const int code = run_operation({.request = request, .waiting = waiting}, choice, terminal);
    const auto whole = last_operation(terminal);
    if (!waiting.waits() || whole.stages->empty()) {
        return code;
    }
    // The result is the last round of moves, or null if nothing had to move.
    const auto& round = whole.stages->front().operation;
    terminal.result()["operation"] =
        round.empty()
            ? Json::Value()
            : ask(choice, {.target = "/v1/operations/" + round}).value_or(api::write(whole));
    return whole.code == coordinator::kMetadataLogRemains || whole.code == "TOO_MANY_ATTEMPTS"
               ? kExitRefused
               : code;
}

int begin_rebalance(const api::RebalanceRequest& request, const Reader& read,
                    const ClusterChoice& choice, Terminal& terminal) {
    const auto explain = [&](Error error) {
        if (error.code == "NOTHING_TO_DO") {
            terminal.write(request.leave->empty() ? error.message + "\n"
                                                  : "no replica has to move\n");
            return kExitDone;
        }
        // The reassignments of another operation make the coordinator refuse this one as not safe.
        const auto active = error.code == "NOT_SAFE" ? active_operation(choice).value_or("") : "";
        if (active.empty()) {
            return report_refused(error, terminal);
        }
        error.message = fmt::format(
            "{} is still in progress, so run this command again when it has finished; {}", active,
            error.message);
        return report_error(terminal, error, "ballast operations watch " + active);
    };
    const auto waiting = *request.disks ? read_waiting(read).by_default() : read_waiting(read);
    return run_operation(
        {.request = api::write(request), .waiting = waiting, .report_failure = explain}, choice,
        terminal);
}

Result<int> run_rebalance(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    TRY(const auto request, rebalance_request(read));
    const bool empties = !request.empty->empty();
    if (read.path() != "rebalance" ||
        (read.flag("dry-run") && (!empties || is_structured(read.output())))) {
        return show_rebalance(request, read, choice, terminal);
    }
    terminal.collect_result();
    start_operation_result(false, terminal);
    const auto send = [&](const Accepted& accepted) {
        return begin_rebalance(granted(request, accepted, read), read, choice, terminal);
    };
    Result<int> code;
    if (empties) {
        code = empty_directory(request, read, choice, terminal);
    } else if (request.topic.is_set() ||
               request.plan.is_set()) {  // No other one can drop replicas.
        TRY(const auto plan, ask_for_plan(request, choice));
        code = run_change({*plan.preview}, read, terminal, send);
    } else {
        code = send({});
    }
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
        .risks = {Risk::loss},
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
