// `node drain` and `node undrain`.
#include <fmt/format.h>
#include <json/value.h>
#include <set>
#include "common/base/json.hpp"
#include "common/base/text.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/node/several_nodes.hpp"
#include "coordinator/cli/operations/operation_watch.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/operations/draining.hpp"

namespace ballast::cli {
namespace {

// Null if there is none. Errors also: refused, if it drains other brokers than these.
Result<Json::Value> find_drain(const Coordinator& coordinator,
                               const std::vector<std::string>& names) {
    TRY(const auto answer, ask_coordinator(coordinator, {.target = "/v1/operations"}));
    for (const auto& listed : answer["operations"]) {
        if (listed["kind"] != "drain" || listed["state"] == "DONE" ||
            listed["state"] == "CANCELLED") {
            continue;
        }
        TRY(auto drain,
            ask_coordinator(coordinator, {.target = "/v1/operations/" + listed["id"].asString()}));
        std::set<std::string> drained;
        for (const auto& node : drain["nodes"]) {
            drained.insert(node["name"].asString());
        }
        if (drained != std::set(names.begin(), names.end())) {
            return fail(ErrorKind::refused,
                        fmt::format("{} drains {}, and only one group of brokers can be drained at "
                                    "a time; end it with `ballast node undrain {}`",
                                    drain["id"].asString(), fmt::join(drained, ", "),
                                    fmt::join(drained, " ")),
                        "OPERATION_ACTIVE");
        }
        return drain;
    }
    return Json::Value();
}

// Returns the operation to wait for, or null if there is nothing to undrain.
Result<Json::Value> request_drain_change(const Coordinator& coordinator, const Reader& read,
                                         Terminal& terminal) {
    TRY(auto drain, find_drain(coordinator, read.all_arguments()));
    const bool drains = read.path() == "node drain";
    if (drains && drain.isNull()) {
        Json::Value request;
        request["kind"] = "drain";
        request["nodes"] = text_array(read.all_arguments());
        request["reason"] = read.text("reason").value_or("");
        return begin_operation(coordinator, request, terminal);
    }
    if (drains || drain.isNull()) {
        return drain;
    }
    return ask_coordinator(
        coordinator,
        {.method = "POST",
         .target = fmt::format("/v1/operations/{}/{}", drain["id"].asString(),
                               drain["code"] == coordinator::kDrained ? "resume" : "cancel"),
         .body = "{}"});
}

int run_node_drain(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    const auto deadline = read_deadline(read);
    const auto coordinator = coordinator_of(choice);
    const auto begun = coordinator ? request_drain_change(*coordinator, read, terminal)
                                   : std::unexpected(coordinator.error());
    if (!begun) {
        return report_not_begun(begun.error(), terminal);
    }
    if (begun->isNull()) {
        terminal.write("no broker is drained\n");
        return kExitDone;
    }
    const auto end = watch_operation(
        *coordinator, (*begun)["id"].asString(), terminal, [](const Json::Value&) {}, deadline);
    if (!end) {
        return end.error();
    }
    if ((*end)["code"] == coordinator::kDrained) {
        terminal.write(fmt::format("{}\nnext: ballast node undrain {}\n",
                                   (*end)["message"].asString(), join(read.all_arguments(), " ")));
        return kExitDone;
    }
    if (read.path() == "node undrain" && (*end)["state"] != "PAUSED" && (*end)["code"] == "") {
        terminal.write(
            fmt::format("{} can lead partitions again\n", join(read.all_arguments(), ", ")));
        return kExitDone;
    }
    return std::max(report_end(*end, terminal), kExitNo);
}

}  // namespace

std::vector<CommandSpec> node_drain_rows() {
    auto limit = wait_timeout();
    limit.help = "Stop waiting after this long; the operation continues";
    const CommandSpec drain{
        .path = "node drain",
        .run = run_node_drain,
        .summary = "Move leadership off brokers for maintenance",
        .text =
            "Other brokers take over the leadership, a few partitions at a time. No data is "
            "copied. A drained broker keeps replicating, and it stays drained when you stop and "
            "start it. Other operations cannot start until you undrain it.\nTo move the replicas "
            "too, use `ballast rebalance --leave NODE`.",
        .arguments = {{.value = value(ValueKind::node, "NODE"),
                       .help = "Broker names, such as kafka-0",
                       .many = true}},
        .options = {operation_reason(), limit, result_output()},
        .examples = {{"ballast node drain kafka-1", "Prepare a broker for work on its host"}},
        .exit_codes = {{0, "done"},
                       {1, "the operation was paused or cancelled"},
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
             .options = {limit, result_output()},
             .examples = {{"ballast node undrain kafka-1", "End the maintenance of a broker"}},
             .exit_codes = drain.exit_codes}};
}

}  // namespace ballast::cli
