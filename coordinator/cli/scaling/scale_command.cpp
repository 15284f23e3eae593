#include "coordinator/cli/scaling/scale_command.hpp"
#include "common/document/members.hpp"
#include "coordinator/cli/config/confirm_change.hpp"
#include "coordinator/cli/operations/run_operation.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "common/base/json.hpp"
#include "common/base/text.hpp"
#include "coordinator/cli/client/coordinator_absence.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/operations/operation_exit_codes.hpp"
#include "coordinator/cli/operations/operation_watch.hpp"
#include "coordinator/cli/operations/staged_operation.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/scaling/balance_requests.hpp"
#include "coordinator/cli/scaling/scale_defaults.hpp"
#include "coordinator/cli/topics/api_answers.hpp"
#include "coordinator/cli/up/up.hpp"
#include "coordinator/contract/codec.hpp"
#include "coordinator/operations/journal/incomplete.hpp"
#include "coordinator/state/cluster_index.hpp"
#include "coordinator/state/helm_release.hpp"

namespace ballast::cli {
namespace {

Result<Json::Value> scale_request(const ScaleOptions& options) {
    contract::Scale request{.role = options.role == "controllers" ? "controller" : options.role,
                            .replicas = options.count,
                            .remove = options.remove,
                            .purge = options.purge,
                            .rebalance = options.rebalance};
    if (options.allow_unavailable) {
        request.allow_unavailable = true;
    }
    TRY(request.throttle, parse_throttle(options.throttle));
    TRY(request.hosts, chosen_hosts(options.placement));
    auto reason = fmt::format("scale {} {}", options.role, options.count);
    constexpr std::size_t kMostNamed = 10;
    if (!options.remove.empty() && options.remove.size() <= kMostNamed) {
        reason += " without " + join(options.remove, ", ");
    }
    reason += options.purge ? " --purge" : "";
    reason += options.rebalance ? "" : " --no-rebalance";
    return contract::request_body(request, options.reason.empty() ? reason : options.reason);
}

std::vector<std::string> nodes_of_goal(const Json::Value& plan, const char* member) {
    return JsonView(plan["goal"]).strings(member).value_or(std::vector<std::string>{});
}

bool has_stage(const Json::Value& plan, const char* name) {
    const auto& stages = plan["stages"];
    return std::any_of(stages.begin(), stages.end(),
                       [&](const Json::Value& stage) { return stage["name"] == name; });
}

void describe_scale(const ScaleOptions& options, const Json::Value& plan,
                    const contract::Scale::Details& details, Terminal& terminal) {
    const auto& goal = plan["goal"];
    auto& result = terminal.result();
    result["role"] = options.role;
    result["replicas_before"] = goal["replicas"] == 0 ? options.count : goal["replicas_before"];
    result["replicas"] = options.count;
    result["joining"] = goal["joining"];
    result["leaving"] = goal["leaving"];
    add_to_result(contract::Codec<contract::Scale>::write_details(details), terminal);
}

// The JSON result of a scale-in also has the members of its reassignment.
Result<int> report_scale_plan(const ScaleOptions& options, const Json::Value& plan,
                              const ClusterChoice& choice, Terminal& terminal) {
    const auto leaving = nodes_of_goal(plan, "leaving");
    if (is_structured(terminal.format()) && options.role == "kafka" && !leaving.empty() &&
        plan["refusal"].isNull()) {
        TRY(const auto moves, ask_for_plan(json_object({{"leave", text_array(leaving)}}), choice));
        add_to_result(moves, terminal);
    }
    return report_staged_dry_run(plan, terminal);
}

bool is_rebalancing(const Json::Value& operation) {
    const auto& stages = operation["stages"];
    return std::any_of(stages.begin(), stages.end(), [](const Json::Value& stage) {
        return stage["name"] == "rebalance" && stage["operation"] != "";
    });
}

Result<void> confirm_scale(const ScaleOptions& options, const Json::Value& request,
                           const Json::Value& plan, const ClusterChoice& choice,
                           Terminal& terminal) {
    if (needs_bundles(plan)) {
        TRY_VOID(check_waits(options.waiting.by_default(), kWritesBundles));
    }
    // A no would not stop an operation that has begun.
    if (!unfinished_operation(request, choice).isNull()) {
        return {};
    }
    if (const auto leaving = nodes_of_goal(plan, "leaving"); options.purge && !leaving.empty()) {
        return confirm_irreversible(
            fmt::format("This permanently deletes the data of {}.", join(leaving, ", ")),
            options.yes, terminal);
    }
    if (plan["goal"]["role"] != "controller") {
        return {};
    }
    TRY(const auto present, document_in_force(choice));
    return is_combined(present)
               ? confirm_irreversible("The cluster cannot return to combined mode afterwards.",
                                      options.yes, terminal)
               : Result<void>();
}

Result<int> carry_out_scale(const ScaleOptions& options, const Json::Value& request,
                            const Json::Value& plan, const ClusterFolder& folder,
                            Terminal& terminal) {
    const ClusterChoice choice{.dir = folder.root};
    TRY_VOID(confirm_scale(options, request, plan, choice, terminal));
    TRY_VOID(write_bundles_to_add(plan, options.placement, folder, terminal));
    const bool ends_with_bundles = needs_bundles(plan) && !plan["goal"]["leaving"].empty();
    const auto waiting =
        options.waiting.by_default().followed_by(ends_with_bundles ? kRunAgain : "");
    const int code = run_operation({.request = with_irreversible_accepted(request, plan),
                                    .waiting = waiting,
                                    .is_enough = waiting.choice ? IsEnough() : is_rebalancing},
                                   choice, terminal);
    if ((code != kExitDone && terminal.failure().code != coordinator::kIncomplete) ||
        !waiting.waits()) {
        return code;
    }
    TRY_VOID(write_bundles_to_remove(plan, options.placement, folder, terminal));
    const auto operation = terminal.result()["operation"];
    if (has_stage(operation, "defaults") && !ends_with_bundles) {
        print_defaults_advice(choice, terminal);
    }
    if (is_moving(operation)) {
        terminal.write(terminal.suggested(
            fmt::format("the replicas move in the background\nnext: ballast operations watch {}\n",
                        operation["id"].asString())));
    } else if (options.role == "zookeeper") {
        terminal.write(fmt::format("{} ZooKeeper servers form the ensemble\n", options.count));
    } else if (options.role == "kafka" && !options.rebalance && !plan["goal"]["joining"].empty()) {
        terminal.write(
            "the new brokers have no replicas yet; to move some to them, run `ballast "
            "rebalance`\n");
    }
    return code;
}

Result<Json::Value> plan_scale(const ScaleOptions& options, const Json::Value& request,
                               const ClusterChoice& choice) {
    TRY(auto plan, plan_or_continue(request, choice, options.dry_run));
    TRY_VOID(check_placement(options.placement, plan));
    return plan;
}

Result<int> scale_cluster(const ScaleOptions& options, const ClusterChoice& choice,
                          Terminal& terminal) {
    TRY(const auto request, scale_request(options));
    TRY(const auto folder, find_cluster(choice.name, choice.dir));
    auto plan = plan_scale(options, request, choice);
    if (!plan && plan.error().kind == ErrorKind::unreachable && !options.dry_run &&
        !runs_elsewhere(folder) && coordinator_absence(folder)) {
        terminal.write("the coordinator is not running, so the cluster is started first\n");
        if (const int code = run_up({.dir = folder.root}, terminal); code != kExitDone) {
            return code;
        }
        plan = plan_scale(options, request, choice);
    }
    TRY(const auto details, contract::details_of<contract::Scale>(plan));
    const auto may_start = check_staged_plan(*plan);
    const bool is_refused = !may_start && may_start.error().code != "NOTHING_TO_DO";
    if (!is_refused) {
        describe_scale(options, *plan, details, terminal);
    }
    if (options.dry_run) {
        return report_scale_plan(options, *plan, choice, terminal);
    }
    if (is_refused) {
        return report_not_begun(may_start.error(), terminal);
    }
    print_each_warning(terminal, terminal.result()["warnings"]);
    if (!may_start) {
        terminal.write(terminal.suggested(may_start.error().message + "\n"));
        return kExitDone;
    }
    return carry_out_scale(options, request, *plan, folder, terminal);
}

}  // namespace

int run_scale(const ScaleOptions& options, const ClusterChoice& choice, Terminal& terminal) {
    terminal.collect_result();
    start_operation_result(options.dry_run, terminal);
    const auto scaled = scale_cluster(options, choice, terminal);
    const int code = scaled ? *scaled : report_error(terminal, scaled.error());
    if (is_structured(options.output)) {
        flatten_operation_result(terminal);
    }
    return code;
}

namespace {

int run_scale_command(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    const ScaleOptions options{
        .role = read.all_arguments().front(),
        .count = static_cast<int>(parse_integer(read.all_arguments().back()).value_or(0)),
        .throttle = read.text("throttle").value_or("auto"),
        .remove = read.texts("remove"),
        .purge = read.flag("purge"),
        .rebalance = !read.flag("no-rebalance"),
        .allow_unavailable = read.flag("allow-unavailable"),
        .placement = read_placement(read),
        .dry_run = read.flag("dry-run"),
        .reason = read.text("reason").value_or(""),
        .yes = read.flag("yes"),
        .output = read.output(),
        .waiting = read_waiting(read)};
    return run_scale(options, choice, terminal);
}

CommandSpec scale_spec() {
    return {
        .path = "scale",
        .run = run_scale_command,
        .summary = "Add or remove brokers and other nodes",
        .text =
            "Changes the number of nodes while the cluster keeps serving clients. Scaling out "
            "starts the new brokers and then rebalances the replicas. Scaling in decommissions the "
            "brokers with the highest IDs: their replicas are reassigned, then they are stopped. "
            "ZooKeeper servers and dedicated controllers join the quorum one at a time, each when "
            "it has caught up, and leave it one at a time. In combined mode, `scale controllers` "
            "moves the quorum to dedicated controllers and restarts the brokers; this cannot be "
            "undone.\nThe data of a removed node stays in "
            "the cluster directory unless you add --purge. For hosts that have not joined the "
            "coordinator, the command writes the host bundles and waits until the new nodes are "
            "installed.\nThe coordinator runs all steps as one operation, which continues after "
            "Ctrl-C. The command waits for every step except the rebalance after a scale-out; "
            "--wait waits for that too, and --no-wait for nothing.",
        .arguments = {{.value = choice("ROLE", {"kafka", "zookeeper", "controllers"}),
                       .help = "The kind of node to scale"},
                      {.value = integer("N", 1, kMaxBrokers),
                       .help = "The desired number of nodes"}},
        .options =
            {throttle_option(),
             {.name = "no-rebalance",
              .value = flag(),
              .help = "Do not move existing replicas to the new brokers"},
             {.name = "remove",
              .value = value(ValueKind::node, "NODE"),
              .help = "Decommission this broker instead of the one with the highest ID",
              .repeatable = true},
             {.name = "purge",
              .value = flag(),
              .help = "Also delete the data of the removed nodes"},
             {.name = "hosts",
              .value = value(ValueKind::file, "FILE"),
              .help = "For a cluster on several hosts: a hosts.yaml that includes the new nodes"},
             archives_option(),
             on_host_option(),
             output({"text", "json", "yaml"})},
        .operation =
            OperationSpec{
                .plans = true,
                .restarts = true,
                .unavailable_help =
                    "When leaving combined mode, also restart brokers with partitions that can "
                    "never spare a replica"},
        .confirms = "Confirm --purge, or leaving combined mode; required without a terminal",
        .examples = {{"ballast scale kafka 5 --wait",
                      "Scale out to 5 brokers and wait for the rebalance"},
                     {"ballast scale kafka 3", "Scale down to 3 brokers"},
                     {"ballast scale zookeeper 5", "Grow the ensemble; its size must be odd"},
                     {"ballast scale kafka 4 --hosts hosts.yaml",
                      "Add a broker to a cluster on several hosts"}},
        .exit_codes = {
            {0, "scaling is done; without --wait, replicas may still be moving to the new brokers"},
            {1,
             "the operation halted, was paused, cancelled or no longer watched, or left out a "
             "part of its work"},
            {3, kNoCoordinator},
            {4, kOperationRefused},
            {5, "--timeout expired; the operation continues"}}};
}

}  // namespace

std::vector<CommandSpec> scale_rows() {
    return {scale_spec()};
}

}  // namespace ballast::cli
