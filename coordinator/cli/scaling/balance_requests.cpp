#include "coordinator/cli/scaling/balance_requests.hpp"
#include "coordinator/cli/operations/run_operation.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>

#include "common/base/clock.hpp"
#include "common/base/json.hpp"
#include "common/base/text.hpp"
#include "common/base/units.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/frame/command_specs.hpp"
#include "coordinator/cli/operations/operation_watch.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/output/preview_page.hpp"
#include "coordinator/cli/status/pages.hpp"
#include "coordinator/host/client/interrupt_wait.hpp"
#include "coordinator/platform/local/node_layout.hpp"
#include "coordinator/preview/preview.hpp"

namespace ballast::cli {
namespace {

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
    return ask_for_preview(choice, "/v1/plan/rebalance", request);
}

int plan_rebalance(const Json::Value& request, bool is_dry_run, OutputFormat output,
                   const ClusterChoice& choice, Terminal& terminal) {
    const auto answer = ask_for_plan(request, choice);
    if (!answer) {
        return report_error(terminal, answer.error());
    }
    add_to_result(*answer, terminal);
    print(*answer, output, answer_preview_page, terminal);
    const auto& refused = (*answer)["refused"];
    if (refused.empty()) {
        return is_dry_run && is_refused(preview_from_json((*answer)["preview"])) ? kExitRefused
                                                                                 : kExitDone;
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
