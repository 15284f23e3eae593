#include "coordinator/cli/scaling/scale_command.hpp"
#include "common/document/members.hpp"
#include "coordinator/cli/operations/run_change.hpp"
#include "coordinator/cli/operations/run_operation.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "common/base/json.hpp"
#include "common/base/text.hpp"
#include "common/cluster/role_keys.hpp"
#include "coordinator/cli/client/coordinator_absence.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/operations/operation_exit_codes.hpp"
#include "coordinator/cli/operations/operation_watch.hpp"
#include "coordinator/cli/operations/staged_operation.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/scaling/balance_requests.hpp"
#include "coordinator/cli/scaling/scale_defaults.hpp"
#include "coordinator/cli/topics/api_answers.hpp"
#include "coordinator/cli/up/up.hpp"
#include "coordinator/operations/journal/incomplete.hpp"
#include "coordinator/state/cluster_index.hpp"
#include "coordinator/state/helm_release.hpp"

namespace ballast::cli {
namespace {

Result<api::ScaleRequest> scale_request(const Reader& read) {
    const auto& section = read.all_arguments().front();
    api::ScaleRequest request{.role = section == "controllers" ? "controller" : section,
                              .replicas = parse_integer(read.all_arguments().back()).value_or(0),
                              .remove = read.texts("remove"),
                              .purge = read.flag("purge"),
                              .rebalance = !read.flag("no-rebalance")};
    TRY(request.throttle, parse_throttle(read.text("throttle").value_or("auto")));
    TRY(request.hosts, chosen_hosts(read_placement(read)));
    auto reason = fmt::format("scale {} {}", section, request.replicas);
    constexpr std::size_t kMostNamed = 10;
    if (!request.remove->empty() && request.remove->size() <= kMostNamed) {
        reason += " without " + join(*request.remove, ", ");
    }
    reason += *request.purge ? " --purge" : "";
    reason += *request.rebalance ? "" : " --no-rebalance";
    request.reason = read.text("reason").value_or(reason);
    return granted(std::move(request), {}, read);
}

bool is_rebalancing(const api::Operation& operation) {
    return std::ranges::any_of(*operation.stages, [](const api::Stage& stage) {
        return stage.name == "rebalance" && !stage.operation.empty();
    });
}

Result<int> run_scale(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    const bool is_dry_run = read.flag("dry-run");
    terminal.collect_result();
    start_operation_result(is_dry_run, terminal);
    TRY(const auto request, scale_request(read));
    TRY(const auto folder, find_cluster(choice.name, choice.dir));
    if (!is_dry_run && !runs_elsewhere(folder) && !is_attached(folder) &&
        coordinator_absence(folder)) {
        terminal.write("the coordinator is not running, so the cluster is started first\n");
        if (const int code = run_up({.dir = folder.root}, terminal); code != kExitDone) {
            return code;
        }
    }
    TRY(const auto plan, plan_or_continue(api::write(request), read, choice));
    TRY_VOID(check_placement(read_placement(read), plan));
    if (check_staged_plan(plan)) {
        describe_scale(plan, parse_role(request.role).value_or(Role::kafka), request.replicas,
                       terminal);
    }
    // The JSON result of a scale-in also has the members of its reassignment.
    if (is_dry_run && is_structured(terminal.format()) && request.role == "kafka" &&
        !plan.goal.leaving.empty() && !plan.refusal.is_set()) {
        TRY(const auto moves, ask_for_plan({.leave = plan.goal.leaving}, choice));
        add_to_result(api::write(moves), terminal);
    }
    const auto code = run_plan(plan, "yes", read, terminal, [&](const Accepted& accepted) {
        return carry_out_scale(plan, read_placement(read),
                               {.request = api::write(granted(request, accepted, read)),
                                .waiting = read_waiting(read)},
                               choice, terminal);
    });
    flatten_operation_result(terminal);
    return code;
}

CommandSpec scale_spec() {
    return {
        .path = "scale",
        .run = run_scale,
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

void describe_scale(const api::StagedPlan& plan, Role role, std::int64_t count,
                    Terminal& terminal) {
    const auto& goal = plan.goal;
    add_to_result(
        json_object({{"role", std::string(kRoleSections[role])},
                     {"replicas_before", goal.replicas == 0 ? count : goal.replicas_before},
                     {"replicas", count},
                     {"joining", text_array(goal.joining)},
                     {"leaving", text_array(goal.leaving)}}),
        terminal);
    add_to_result(api::write(api::PlanDetails{.warnings = *plan.details.warnings,
                                              .racks = *plan.details.racks}),
                  terminal);
}

Result<int> carry_out_scale(const api::StagedPlan& plan, const Placement& placement,
                            OperationRun run, const ClusterChoice& choice, Terminal& terminal) {
    const auto& goal = plan.goal;
    TRY(const auto folder, find_cluster(choice.name, choice.dir));
    const bool ends_with_bundles = needs_bundles(plan) && !goal.leaving.empty();
    run.waiting = run.waiting.by_default().followed_by(ends_with_bundles ? kRunAgain : "");
    run.is_enough = run.waiting.choice ? IsEnough() : is_rebalancing;
    TRY_VOID(needs_bundles(plan) ? check_waits(run.waiting, kWritesBundles) : Result<void>());
    TRY_VOID(write_bundles_to_add(plan, placement, folder, terminal));
    const int code = run_operation(run, choice, terminal);
    if ((code != kExitDone && terminal.failure().code != coordinator::kIncomplete) ||
        !run.waiting.waits()) {
        return code;
    }
    TRY_VOID(write_bundles_to_remove(plan, placement, folder, terminal));
    const auto operation = last_operation(terminal);
    if (std::ranges::count(*operation.stages, "defaults", &api::Stage::name) > 0 &&
        !ends_with_bundles) {
        print_defaults_advice(choice, terminal);
    }
    if (is_moving(operation.state)) {
        terminal.write(terminal.suggested(
            fmt::format("the replicas move in the background\nnext: ballast operations watch {}\n",
                        operation.id)));
    } else if (goal.role == "zookeeper") {
        terminal.write(fmt::format("{} ZooKeeper servers form the ensemble\n", goal.replicas));
    } else if (goal.role == "kafka" && !goal.rebalance.optional().value_or(true) &&
               !goal.joining.empty()) {
        terminal.write(
            "the new brokers have no replicas yet; to move some to them, run `ballast "
            "rebalance`\n");
    }
    return code;
}

std::vector<CommandSpec> scale_rows() {
    return {scale_spec()};
}

}  // namespace ballast::cli
