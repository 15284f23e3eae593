// `node drain` and `node undrain`.
#include <fmt/format.h>
#include <json/value.h>
#include <set>
#include <span>
#include "common/base/collect.hpp"
#include "common/base/json.hpp"
#include "common/base/text.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/node/several_nodes.hpp"
#include "coordinator/cli/operations/operation_watch.hpp"
#include "coordinator/cli/operations/run_operation.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/output/preview_page.hpp"
#include "coordinator/operations/drains/drained_brokers.hpp"

namespace ballast::cli {
namespace {

// Returns the unfinished drains of these brokers, and removes the brokers of those from `names`.
Result<std::vector<api::Operation>> find_drains(const Coordinator& coordinator,
                                                std::set<std::string>& names, bool undrains) {
    TRY(const auto operations, list_operations(coordinator));
    const auto named = names;
    std::vector<api::Operation> drains;
    for (const auto& listed : operations) {
        const bool has_ended = listed.ended.is_set();
        if (listed.kind != "drain" || (has_ended && (!undrains || listed.message.empty()))) {
            continue;
        }
        TRY(auto drain, get_operation(coordinator, listed.id));
        std::set<std::string> brokers;
        for (const auto& node : drain.nodes) {
            if (node.note.empty()) {
                brokers.insert(node.name);
            }
        }
        const bool is_ending =
            drain.state == "CANCELLING" ||
            (drain.nodes_done == drain.nodes_total && drain.code != coordinator::kDrained);
        if (std::ranges::find_first_of(brokers, named) == brokers.end() ||
            (is_ending && !undrains) ||
            (has_ended && drain.code != coordinator::kOrderNotRestored)) {
            continue;
        }
        if (undrains && !has_ended && !std::ranges::includes(named, brokers)) {
            return fail(ErrorKind::refused,
                        fmt::format("{} drained {} together, so they are undrained together; run "
                                    "`ballast node undrain {}`",
                                    drain.id, fmt::join(brokers, ", "), fmt::join(brokers, " ")),
                        "OPERATION_ACTIVE");
        }
        std::erase_if(names, [&](const std::string& name) { return brokers.contains(name); });
        drains.push_back(std::move(drain));
    }
    return drains;
}

// Resuming ends a complete drain, and continues any other.
const char* drain_verb(const api::Operation& drain, bool undrains) {
    return undrains && drain.code != coordinator::kDrained ? "cancel" : "resume";
}

// Returns the operations to wait for.
Result<std::vector<api::Operation>> request_drain_change(const Coordinator& coordinator,
                                                         const Reader& read, Terminal& terminal) {
    const auto& arguments = read.all_arguments();
    std::set others(arguments.begin(), arguments.end());
    const bool undrains = read.path() == "node undrain";
    TRY(auto drains, find_drains(coordinator, others, undrains));
    for (auto& drain : drains) {
        const bool is_complete = drain.code == coordinator::kDrained;
        if (undrains ? !drain.ended.is_set() : !is_complete && drain.state == "PAUSED") {
            TRY(drain, steer_operation(coordinator, drain.id, drain_verb(drain, undrains)));
        }
    }
    if (undrains) {
        for (const auto& name : others) {
            terminal.write(name + " is not drained\n");
        }
    } else if (!others.empty()) {
        const api::DrainRequest request{.nodes = to_vector(others),
                                        .reason = read.text("reason").value_or("")};
        TRY(drains.emplace_back(), begin_operation(coordinator, api::write(request), terminal));
    }
    return drains;
}

int report_drain_end(const api::Operation& end, bool undrains, Terminal& terminal) {
    const auto names = to_vector(end.nodes, &api::OperationNode::name);
    const auto& code = end.code;
    if (code == coordinator::kDrained && !end.nodes.empty() &&
        end.nodes.front().turn != "waiting") {
        terminal.write(
            fmt::format("{}\nnext: ballast node undrain {}\n", end.message, join(names, " ")));
        return kExitDone;
    }
    if (code == coordinator::kDrained || code == coordinator::kDrainIncomplete ||
        code == coordinator::kOrderNotRestored) {
        print_problem(terminal, end.message);
        terminal.write_error(
            "next: fix the cause; the coordinator keeps trying, and `ballast health` shows the "
            "result\n");
        return kExitNo;
    }
    if (undrains && end.state != "PAUSED" && code.empty()) {
        terminal.write(fmt::format("{} can lead partitions again\n", join(names, ", ")));
        return kExitDone;
    }
    return std::max(report_end(end, terminal), kExitNo);
}

Result<Preview> drain_change_preview(const Reader& read, const ClusterChoice& choice) {
    const auto& arguments = read.all_arguments();
    std::set others(arguments.begin(), arguments.end());
    const bool undrains = read.path() == "node undrain";
    TRY(const auto server, coordinator_of(choice));
    TRY(const auto drains, find_drains(server, others, undrains));
    std::vector<api::PreviewAnswer> plans;
    if (!undrains && !others.empty()) {
        const auto nodes = api::write(api::NodesPlanRequest{to_vector(others)});
        TRY(plans.emplace_back(),
            api::read<api::PreviewAnswer>(ask_for_preview(choice, "/v1/plan/drain", nodes)));
    }
    for (const auto& drain : drains) {
        if (undrains ? !drain.ended.is_set() : drain.code != coordinator::kDrained) {
            TRY(plans.emplace_back(), api::read<api::PreviewAnswer>(ask_for_preview(
                                          choice, fmt::format("/v1/plan/operations/{}/{}", drain.id,
                                                              drain_verb(drain, undrains)))));
        }
    }
    if (plans.empty()) {
        return Preview{.summary = {fmt::format("{}: {} drained", join(arguments, ", "),
                                               undrains ? "not" : "already")},
                       .changes_nothing = true};
    }
    auto preview = plans.front().preview;
    for (const auto& plan : std::span(plans).subspan(1)) {
        add_part(preview, plan.preview);
    }
    return preview;
}

Result<int> run_node_drain(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    if (read.flag("dry-run")) {
        return report_dry_run(drain_change_preview(read, choice), terminal);
    }
    const auto waiting = read_waiting(read);
    TRY(const auto coordinator, coordinator_of(choice));
    TRY(const auto drains, request_drain_change(coordinator, read, terminal));
    int code = kExitDone;
    bool has_stopped_waiting = false;
    const auto follow = [&](const Coordinator& server, const api::Operation& drain) {
        const auto end = watch_operation(
            server, drain.id, terminal, [](const api::Operation&) {}, waiting.deadline);
        has_stopped_waiting = !end;
        return end ? report_drain_end(*end, read.path() == "node undrain", terminal) : end.error();
    };
    for (const auto& drain : drains) {
        const int followed = run_operation({.waiting = waiting,
                                            .begin = [&](const Coordinator&) { return drain; },
                                            .follow = follow},
                                           choice, terminal);
        if (has_stopped_waiting) {
            return followed;
        }
        code = std::max(code, followed);
    }
    return code;
}

}  // namespace

std::vector<CommandSpec> node_drain_rows() {
    const CommandSpec drain{
        .path = "node drain",
        .run = run_node_drain,
        .summary = "Move leadership off brokers for maintenance",
        .text =
            "Other brokers take over the leadership, a few partitions at a time. No data is "
            "copied. A drained broker keeps replicating, and it stays drained when you stop and "
            "start it. Other operations run meanwhile and give it no leadership.\nTo move the "
            "replicas "
            "too, use `ballast rebalance --leave NODE`.",
        .arguments = {{.value = value(ValueKind::node, "NODE"),
                       .help = "Broker names, such as kafka-0",
                       .many = true}},
        .options = {result_output()},
        .operation = OperationSpec{.waits = Waits::by_default, .plans = true},
        .examples = {{"ballast node drain kafka-1", "Prepare a broker for work on its host"}},
        .exit_codes = {
            {0, "done"},
            {1, "Kafka did not apply the change, or the operation was paused or cancelled"},
            {3, kNoCoordinator},
            {4, "refused; the reason is printed"},
            {5, "the wait timed out; the operation continues"}}};
    return {drain,
            {.path = "node undrain",
             .run = run_node_drain,
             .summary = "Return leadership to drained brokers",
             .text = "Restores the original replica order and elects the preferred leaders in "
                     "steps. Name all brokers that were drained together.",
             .arguments = drain.arguments,
             .options = {result_output()},
             .operation = OperationSpec{.waits = Waits::by_default, .starts = false, .plans = true},
             .examples = {{"ballast node undrain kafka-1", "End the maintenance of a broker"}},
             .exit_codes = drain.exit_codes}};
}

}  // namespace ballast::cli
