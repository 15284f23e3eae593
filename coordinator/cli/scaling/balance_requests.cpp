#include "coordinator/cli/scaling/balance_requests.hpp"
#include "coordinator/cli/operations/run_operation.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>

#include "common/base/clock.hpp"
#include "common/base/json.hpp"
#include "common/base/plural.hpp"
#include "common/base/text.hpp"
#include "common/base/units.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/frame/command_specs.hpp"
#include "coordinator/cli/operations/operation_watch.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/status/pages.hpp"
#include "coordinator/host/client/interrupt_wait.hpp"
#include "coordinator/plan/placement/rebalance_plan.hpp"
#include "coordinator/platform/local/node_layout.hpp"

namespace ballast::cli {
namespace {

// Reading all brokers' disks takes its time.
constexpr std::chrono::seconds kPlanned{60};

std::string percent(const Json::Value& part) {
    return fmt::format("{:.0f}%", 100 * part.asDouble());
}

std::string refusal_lines(const Json::Value& plan, const Terminal& terminal) {
    std::string out;
    for (const auto& blocker : plan["refused"]) {
        out += fmt::format("  refused: {}  {}\n",
                           terminal.paint(Colour::red, text_member(blocker, "code")),
                           text_member(blocker, "message"));
    }
    return out;
}

std::string disks_page(const Json::Value& plan, const Terminal& terminal) {
    if (!plan["refused"].empty()) {
        return refusal_lines(plan, terminal);
    }
    std::string out;
    for (const auto& move : plan["on_disks"]) {
        out += fmt::format("{}: {}-{} ({}) from {} to {}\n", text_member(move, "node"),
                           text_member(move, "topic"), move["partition"].asInt(),
                           rounded_size(move["bytes"].asInt64()), text_member(move, "from"),
                           text_member(move, "to"));
    }
    return out.empty() ? "no replica has to move to another log directory\n" : out;
}

std::string load_table(const Json::Value& brokers) {
    constexpr std::string_view kRow = "{:<11} {:<22} {:<14} {}\n";
    auto out =
        brokers.empty() ? "" : fmt::format(kRow, "BROKER", "DATA", "LEADERS", "CLIENT TRAFFIC");
    for (const auto& broker : brokers) {
        const auto change = [&](const char* key, const auto& in_words) {
            const auto before = in_words(broker["before"][key].asInt64());
            const auto after = in_words(broker["after"][key].asInt64());
            return broker["before"][key].isNull() ? "not measured"
                   : before == after              ? before
                                                  : fmt::format("{} -> {}", before, after);
        };
        out += fmt::format(
            kRow, text_member(broker, "node"), change("bytes", rounded_size),
            change("leaders", [](std::int64_t count) { return std::to_string(count); }),
            change("traffic", [](std::int64_t rate) { return rounded_size(rate) + "/s"; }));
    }
    return out;
}

std::string rebalance_page(const Json::Value& plan, const Terminal& terminal) {
    std::string out;
    if (plan["partitions"].empty() && plan["refused"].empty()) {
        out = fmt::format(
            "no replica has to move: broker load is {} to {} of the target, and no reassignment "
            "would improve that\nA rebalance evens out bytes and traffic, not replica counts. "
            "Large "
            "partitions, racks and free space limit how even the load can be.\n",
            percent(plan["before"]["least"]), percent(plan["before"]["most"]));
    } else if (plan["refused"].empty()) {
        const auto bytes = plan["bytes"].asInt64();
        out = fmt::format("would reassign {} and copy {}",
                          counted(plan["partitions"].size(), "partition"), rounded_size(bytes));
        // A plan that stops short of an even load can copy less than this bound.
        if (const auto least = plan["least_bytes"].asInt64(); least > 0 && least <= bytes) {
            out += fmt::format(" (minimum possible: {})", rounded_size(least));
        }
        out +=
            fmt::format("\nbroker load relative to the target: {} to {} now, {} to {} afterwards\n",
                        percent(plan["before"]["least"]), percent(plan["before"]["most"]),
                        percent(plan["after"]["least"]), percent(plan["after"]["most"]));
        if (plan["later"].asInt64() > 0) {
            out += coordinator::describe_later_moves(plan["later"].asUInt64()) + "\n";
        }
        out += warning_lines(plan);
    }
    if (plan["refused"].empty()) {
        out += load_table(plan["brokers"]);
    }
    for (const auto& broker : plan["cordoned"]) {
        out += fmt::format(
            "{} is cordoned: it gets no replica, and its partitions move only if they must\n",
            broker.asString());
    }
    return out + refusal_lines(plan, terminal);
}

// The operation's own reassignments make the coordinator refuse another rebalance as not safe.
int report_no_rebalance(Error error, const ClusterChoice& choice, Terminal& terminal) {
    const auto active = error.code == "NOT_SAFE" ? active_operation(choice).value_or("") : "";
    if (active.empty()) {
        return report_not_begun(error, terminal);
    }
    error.message =
        fmt::format("{} is still in progress, so run this command again when it has finished; {}",
                    active, error.message);
    return report_error(terminal, error, "ballast operations watch " + active);
}

}  // namespace

std::string warning_lines(const Json::Value& plan) {
    std::string out;
    for (const auto& warning : plan["warnings"]) {
        out += fmt::format("warning: {}\n", text_member(warning, "message"));
    }
    return out;
}

OptionSpec throttle_option() {
    return {.name = "throttle",
            .value = value(ValueKind::text, "auto|RATE"),
            .fallback = "auto",
            .help =
                "Replication throttle for each broker, such as 50MB/s; auto uses the highest rate "
                "that does not raise canary latency"};
}

Result<Json::Value> parse_throttle(const std::string& text) {
    if (text == "auto") {
        return Json::Value(text);
    }
    auto size = text;
    if (size.ends_with("/s")) {
        size.resize(size.size() - 2);
    }
    if (size.ends_with("B")) {
        size.pop_back();
    }
    const auto rate = parse_size(size);
    if (!rate || *rate < 1024) {
        return fail(
            ErrorKind::invalid,
            fmt::format(
                "--throttle: '{}' is neither auto nor a rate of at least 1 KiB/s, such as 50MB/s",
                text));
    }
    return Json::Value(Json::Int64{*rate});
}

Result<Json::Value> ask_for_plan(const Json::Value& request, const ClusterChoice& choice) {
    TRY(const auto coordinator, coordinator_of(choice));
    return ask_coordinator(coordinator,
                           {.method = "POST",
                            .target = "/v1/plan/rebalance",
                            .body = to_json(request),
                            .only_reads = true},
                           kPlanned);
}

int plan_rebalance(const Json::Value& request, OutputFormat output, const ClusterChoice& choice,
                   Terminal& terminal) {
    const auto answer = ask_for_plan(request, choice);
    if (!answer) {
        return report_error(terminal, answer.error());
    }
    add_to_result(*answer, terminal);
    print(*answer, output, request.isMember("disks") ? disks_page : rebalance_page, terminal);
    const auto& refused = (*answer)["refused"];
    if (refused.empty()) {
        return kExitDone;
    }
    terminal.failure() = {.message = refused[0]["message"].asString(),
                          .code = refused[0]["code"].asString(),
                          .next = {}};
    return kExitRefused;
}

int begin_rebalance(Json::Value request, const Waiting& waiting, const ClusterChoice& choice,
                    Terminal& terminal) {
    request["kind"] = "rebalance";
    const auto throttle = parse_throttle(request["throttle"].asString());
    if (!throttle) {
        return report_error(terminal, throttle.error());
    }
    request["throttle"] = *throttle;
    const auto explain = [&](const Error& error) {
        if (error.code != "NOTHING_TO_DO") {
            return report_no_rebalance(error, choice, terminal);
        }
        terminal.write(request["leave"].empty() ? error.message + "\n"
                                                : "no replica has to move\n");
        return kExitDone;
    };
    return run_operation({.request = request, .waiting = waiting, .report_failure = explain},
                         choice, terminal);
}

void flatten_operation_result(Terminal& terminal) {
    const auto operation = terminal.result()["operation"];
    add_to_result(operation, terminal);
}

}  // namespace ballast::cli
