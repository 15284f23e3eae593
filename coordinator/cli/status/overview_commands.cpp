// health, top, may-stop, plan roll and dashboard.
#include <fmt/format.h>

#include <algorithm>

#include "common/base/json.hpp"
#include "coordinator/cli/client/chosen_nodes.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/frame/interrupt_wait.hpp"
#include "coordinator/cli/output/answer.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/output/suggestion.hpp"
#include "coordinator/cli/status/pages.hpp"

namespace ballast::cli {
namespace {

// Nodes are looked up first: a slip of the pen gets the names that there are.
Result<std::string> may_stop_target(const ClusterChoice& choice,
                                    const std::vector<std::string>& nodes) {
    TRY_VOID(find_nodes(choice, nodes));
    std::string target = "/v1/may-stop";
    for (const auto& node : nodes) {
        target += (target.contains('?') ? "&node=" : "?node=") + node;
    }
    return target;
}

// The table also shows the controller quorum, which only /v1/cluster has.
Result<Json::Value> ask_top(const Coordinator& coordinator, OutputFormat format) {
    TRY(auto nodes, ask_coordinator(coordinator, {.target = "/v1/nodes"}));
    if (!is_structured(format)) {
        TRY(const auto cluster, ask_coordinator(coordinator, {.target = "/v1/cluster"}));
        nodes["controllers"] = cluster["controllers"];
    }
    return nodes;
}

int watch_top(const Coordinator& coordinator, const TopOptions& options, Terminal& terminal) {
    constexpr std::chrono::seconds kPeriod{1};
    InterruptWait interrupts;
    LiveArea area(terminal);
    do {
        const auto nodes = ask_top(coordinator, options.output);
        if (!nodes) {
            return report_error(terminal, nodes.error());
        }
        if (is_structured(options.output)) {
            terminal.write(stream_item(to_answer(*nodes), options.output));
        } else if (terminal.is_tty()) {
            area.show(to_live_lines(top_page(*nodes, terminal)));
        } else {
            terminal.write(top_page(*nodes, terminal) + "\n");
        }
    } while (!terminal.reader_gone() && !interrupts.wait(kPeriod));
    return kExitDone;
}

}  // namespace

int run_health(const HealthOptions& options, const ClusterChoice& choice, Terminal& terminal) {
    const auto health = ask(choice, {.target = "/v1/health?catch_up=true"});
    if (!health) {
        return report_error(terminal, health.error());
    }
    const Page page = [](const Json::Value& told, const Terminal& shown) {
        return suggest_for(told["cluster"].asString(), health_page(told, shown));
    };
    print(*health, options.output, page, terminal);
    const auto verdict = (*health)["verdict"].asString();
    return verdict == "OK" ? kExitDone : verdict == "UNKNOWN" ? kExitUnreachable : kExitNo;
}

int run_top(const TopOptions& options, const ClusterChoice& choice, Terminal& terminal) {
    const auto coordinator = coordinator_of(choice);
    if (!coordinator) {
        return report_error(terminal, coordinator.error());
    }
    if (options.watch) {
        return watch_top(*coordinator, options, terminal);
    }
    const auto nodes = ask_top(*coordinator, options.output);
    if (!nodes) {
        return report_error(terminal, nodes.error());
    }
    print(*nodes, options.output, top_page, terminal);
    return kExitDone;
}

int run_may_stop(const MayStopOptions& options, const ClusterChoice& choice, Terminal& terminal) {
    const auto target = may_stop_target(choice, options.nodes);
    const auto answer = target ? ask(choice, {.target = *target}) : std::unexpected(target.error());
    if (!answer) {
        return report_error(terminal, answer.error());
    }
    print(*answer, options.output, may_stop_page, terminal);
    const auto said = (*answer)["answer"].asString();
    return said == "yes" ? kExitDone : said == "no" ? kExitRefused : kExitUnreachable;
}

int run_plan_roll(const PlanRollOptions& options, const ClusterChoice& choice, Terminal& terminal) {
    const auto nodes = find_nodes_of(choice, options.nodes, options.role);
    const auto plan = nodes ? ask(choice, {.method = "POST",
                                           .target = "/v1/plan",
                                           .body = to_json(plan_request(options)),
                                           .only_reads = true})
                            : std::unexpected(nodes.error());
    if (!plan) {
        return report_error(terminal, plan.error());
    }
    print(*plan, options.output, plan_page, terminal);
    const auto& refused = (*plan)["refused"];
    const bool is_known = std::ranges::any_of(
        refused, [](const Json::Value& blocker) { return !blocker["unknown"].asBool(); });
    return refused.empty() ? kExitDone : is_known ? kExitRefused : kExitUnreachable;
}

int run_dashboard(const DashboardOptions& options, const ClusterChoice& choice,
                  Terminal& terminal) {
    const auto coordinator = coordinator_of(choice);
    const auto link =
        coordinator ? ask_coordinator(*coordinator,
                                      {.method = "POST", .target = "/v1/login-links", .body = "{}"})
                    : std::unexpected(coordinator.error());
    if (!link) {
        return report_error(terminal, link.error());
    }
    Json::Value answer = *link;
    answer["url"] = url_of(*coordinator) + answer["path"].asString();
    print(
        answer, options.output,
        [](const Json::Value& told, const Terminal&) { return told["url"].asString() + "\n"; },
        terminal);
    return kExitDone;
}

}  // namespace ballast::cli
