#include <fmt/format.h>
#include <json/value.h>

#include <algorithm>

#include "common/agent_api/at_once.hpp"
#include "common/base/text.hpp"
#include "coordinator/cli/client/agents.hpp"
#include "coordinator/cli/client/chosen_nodes.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/frame/interrupt_wait.hpp"
#include "coordinator/cli/node/node_result.hpp"
#include "coordinator/cli/node/orders.hpp"
#include "coordinator/cli/node/several_nodes.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/output/progress.hpp"
#include "coordinator/cli/status/pages.hpp"

namespace ballast::cli {
namespace {

// What the single values do not tell.
std::optional<UsageError> usage_problem(const NodeOrderOptions& options) {
    const std::string path = "node " + options.verb;
    if (options.force_after && (*options.force_after < std::chrono::seconds(1) ||
                                *options.force_after > std::chrono::hours(24))) {
        return UsageError{path, "--force-after must be from 1s to 24h", {}};
    }
    if (!options.wait && options.verb == "restart" && options.nodes.size() > 1) {
        return UsageError{path, "a restart of several nodes must wait for each node in turn",
                          "omit --no-wait, or specify a single node"};
    }
    return std::nullopt;
}

// Who does not serve, is on hold or would not start again is mended by a person's order, which asks
// for nothing; the cluster cannot lose what it has not.
bool are_well(const agent_api::Agents& agents, const std::vector<NodeIdentity>& nodes) {
    return std::ranges::all_of(agent_api::ask_nodes(agents, nodes), [](const auto& report) {
        return report && report->ready && !report->on_hold && !report->next_start;
    });
}

// Only a warning: `node stop` must work whatever the coordinator says, and without one.
void warn_if_needed_by_cluster(const agent_api::Agents& agents, const ChosenNodes& chosen,
                               Terminal& terminal) {
    constexpr std::chrono::seconds kMayStopLimit{5};
    const auto reports = agent_api::ask_nodes(agents, chosen.nodes);
    std::vector<std::string> running;
    for (std::size_t i = 0; i < reports.size(); ++i) {
        if (reports[i] && reports[i]->pid != 0 && !reports[i]->on_hold) {
            running.push_back(chosen.nodes[i].name);
        }
    }
    const auto coordinator = find_coordinator(chosen.folder);
    if (running.empty() || !coordinator) {
        return;
    }
    const auto answer = ask_coordinator(
        *coordinator, {.target = "/v1/may-stop?node=" + join(running, "&node=")}, kMayStopLimit);
    if (!answer || text_member(*answer, "answer") != "no") {
        return;
    }
    auto warning =
        fmt::format("stopping {} although `ballast may-stop` reports that it is not safe:",
                    join(running, ", "));
    for (const auto& blocker : (*answer)["blockers"]) {
        warning += fmt::format("\n  {}  {}", text_member(blocker, "code"),
                               text_member(blocker, "message"));
    }
    print_warning(terminal, warning);
}

std::optional<int> restart_by_coordinator(const NodeOrderOptions& options,
                                          const ChosenNodes& chosen, const ClusterChoice& choice,
                                          Terminal& terminal) {
    Json::Value body;
    body["kind"] = "restart";
    body["reason"] = options.reason;
    for (const auto& node : chosen.nodes) {
        body["nodes"].append(node.name);
    }
    const auto line = [&](const std::string& name, SteadyTime::duration took) {
        record_node(terminal, {.name = name, .state = "SERVING", .message = "restarted"});
        return progress_line(terminal, name, Colour::green, "SERVING",
                             "restarted, " + seconds_text(took));
    };
    return have_done(choice, {.request = body, .most = options.timeout, .line = line}, terminal);
}

}  // namespace

int run_node_order(const NodeOrderOptions& options, const ClusterChoice& choice,
                   Terminal& terminal) {
    if (const auto problem = usage_problem(options)) {
        return report_usage(terminal, *problem);
    }
    const auto chosen = find_nodes(choice, options.nodes);
    if (!chosen) {
        return report_error(terminal, chosen.error());
    }
    const auto agents = agents_of(chosen->folder);
    if (!agents) {
        return report_error(terminal, agents.error());
    }
    // A coordinator kills nothing: --force-after is a person's.
    if (options.verb == "restart" && chosen->nodes.size() > 1 && !options.force_after &&
        are_well(*agents, chosen->nodes)) {
        if (const auto code = restart_by_coordinator(options, *chosen, choice, terminal)) {
            return *code;
        }
    }
    if (options.verb == "stop") {
        warn_if_needed_by_cluster(*agents, *chosen, terminal);
    }
    const SystemClock clock;
    InterruptWait interrupts;
    // The parser takes no other verb.
    OrderRequest request{.verb = agent_api::parse_verb(options.verb).value(),
                         .reason = options.reason,
                         .force_after = {},
                         .wait = options.wait,
                         .timeout = options.timeout};
    if (options.force_after) {
        request.force_after = std::chrono::ceil<std::chrono::seconds>(*options.force_after);
    }
    return give_orders({.agents = *agents,
                        .clock = clock,
                        .terminal = terminal,
                        .pause = [&](auto time) { return interrupts.wait(time); }},
                       request, chosen->nodes);
}

}  // namespace ballast::cli
