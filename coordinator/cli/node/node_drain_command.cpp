// `node drain` and `node undrain`.
#include <fmt/format.h>
#include <json/value.h>
#include <set>
#include <span>
#include "common/base/json.hpp"
#include "common/base/text.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/node/several_nodes.hpp"
#include "coordinator/cli/operations/operation_watch.hpp"
#include "coordinator/cli/operations/run_operation.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/output/preview_page.hpp"
#include "coordinator/operations/drains/drained_brokers.hpp"

namespace ballast::cli {
namespace {

// Returns the unfinished drains of these brokers, and removes the brokers of those from `names`.
Result<std::vector<Json::Value>> find_drains(const Coordinator& coordinator,
                                             std::set<std::string>& names, bool undrains) {
    TRY(const auto answer, ask_coordinator(coordinator, {.target = "/v1/operations"}));
    const auto named = names;
    std::vector<Json::Value> drains;
    for (const auto& listed : answer["operations"]) {
        const bool has_ended = !listed["ended"].isNull();
        if (listed["kind"] != "drain" || (has_ended && (!undrains || listed["message"] == ""))) {
            continue;
        }
        TRY(auto drain,
            ask_coordinator(coordinator, {.target = "/v1/operations/" + listed["id"].asString()}));
        std::set<std::string> brokers;
        for (const auto& node : drain["nodes"]) {
            if (node["note"] == "") {
                brokers.insert(node["name"].asString());
            }
        }
        const bool is_ending =
            drain["state"] == "CANCELLING" ||
            (drain["nodes_done"] == drain["nodes_total"] && drain["code"] != coordinator::kDrained);
        if (std::ranges::find_first_of(brokers, named) == brokers.end() ||
            (is_ending && !undrains) ||
            (has_ended && drain["code"] != coordinator::kOrderNotRestored)) {
            continue;
        }
        if (undrains && !has_ended && !std::ranges::includes(named, brokers)) {
            return fail(ErrorKind::refused,
                        fmt::format("{} drained {} together, so they are undrained together; run "
                                    "`ballast node undrain {}`",
                                    drain["id"].asString(), fmt::join(brokers, ", "),
                                    fmt::join(brokers, " ")),
                        "OPERATION_ACTIVE");
        }
        std::erase_if(names, [&](const std::string& name) { return brokers.contains(name); });
        drains.push_back(std::move(drain));
    }
    return drains;
}

// Resuming ends a complete drain, and continues any other.
const char* drain_verb(const Json::Value& drain, bool undrains) {
    return undrains && drain["code"] != coordinator::kDrained ? "cancel" : "resume";
}

// Returns the operations to wait for.
Result<std::vector<Json::Value>> request_drain_change(const Coordinator& coordinator,
                                                      const Reader& read, Terminal& terminal) {
    const auto& arguments = read.all_arguments();
    std::set others(arguments.begin(), arguments.end());
    const bool undrains = read.path() == "node undrain";
    TRY(auto drains, find_drains(coordinator, others, undrains));
    for (auto& drain : drains) {
        const bool is_complete = drain["code"] == coordinator::kDrained;
        if (undrains ? drain["ended"].isNull() : !is_complete && drain["state"] == "PAUSED") {
            TRY(drain, ask_coordinator(
                           coordinator,
                           {.method = "POST",
                            .target = fmt::format("/v1/operations/{}/{}", drain["id"].asString(),
                                                  drain_verb(drain, undrains)),
                            .body = "{}"}));
        }
    }
    if (undrains) {
        for (const auto& name : others) {
            terminal.write(name + " is not drained\n");
        }
    } else if (!others.empty()) {
        Json::Value request;
        request["kind"] = "drain";
        request["nodes"] = text_array({others.begin(), others.end()});
        request["reason"] = read.text("reason").value_or("");
        TRY(drains.emplace_back(), begin_operation(coordinator, request, terminal));
    }
    return drains;
}

int report_drain_end(const Json::Value& end, bool undrains, Terminal& terminal) {
    std::vector<std::string> names;
    for (const auto& node : end["nodes"]) {
        names.push_back(node["name"].asString());
    }
    const auto code = end["code"].asString();
    if (code == coordinator::kDrained && end["nodes"][0]["turn"] != "waiting") {
        terminal.write(fmt::format("{}\nnext: ballast node undrain {}\n", end["message"].asString(),
                                   join(names, " ")));
        return kExitDone;
    }
    if (code == coordinator::kDrained || code == coordinator::kDrainIncomplete ||
        code == coordinator::kOrderNotRestored) {
        print_problem(terminal, end["message"].asString());
        terminal.write_error(
            "next: fix the cause; the coordinator keeps trying, and `ballast health` shows the "
            "result\n");
        return kExitNo;
    }
    if (undrains && end["state"] != "PAUSED" && code.empty()) {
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
    std::vector<Json::Value> plans;
    if (!undrains && !others.empty()) {
        const auto nodes = json_object({{"nodes", text_array({others.begin(), others.end()})}});
        TRY(plans.emplace_back(), ask_for_preview(choice, "/v1/plan/drain", nodes));
    }
    for (const auto& drain : drains) {
        if (undrains ? drain["ended"].isNull() : drain["code"] != coordinator::kDrained) {
            TRY(plans.emplace_back(),
                ask_for_preview(choice,
                                fmt::format("/v1/plan/operations/{}/{}", drain["id"].asString(),
                                            drain_verb(drain, undrains))));
        }
    }
    if (plans.empty()) {
        return Preview{.summary = {fmt::format("{}: {} drained", join(arguments, ", "),
                                               undrains ? "not" : "already")},
                       .changes_nothing = true};
    }
    auto preview = preview_from_json(plans.front()["preview"]);
    for (const auto& plan : std::span(plans).subspan(1)) {
        preview.append(preview_from_json(plan["preview"]));
    }
    return preview;
}

int run_node_drain(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    if (read.flag("dry-run")) {
        const auto preview = drain_change_preview(read, choice);
        return preview ? report_dry_run(*preview, terminal)
                       : report_error(terminal, preview.error());
    }
    const auto waiting = read_waiting(read);
    const auto coordinator = coordinator_of(choice);
    const auto drains = coordinator ? request_drain_change(*coordinator, read, terminal)
                                    : std::unexpected(coordinator.error());
    if (!drains) {
        return report_not_begun(drains.error(), terminal);
    }
    int code = kExitDone;
    bool has_stopped_waiting = false;
    const auto follow = [&](const Coordinator& server, const Json::Value& drain) {
        const auto end = watch_operation(
            server, drain["id"].asString(), terminal, [](const Json::Value&) {}, waiting.deadline);
        has_stopped_waiting = !end;
        return end ? report_drain_end(*end, read.path() == "node undrain", terminal) : end.error();
    };
    for (const auto& drain : *drains) {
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
