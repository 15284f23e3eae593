#include "coordinator/cli/node/agent_upgrade.hpp"

#include <fmt/format.h>

#include <utility>

#include "common/agent_api/at_once.hpp"
#include "common/base/display_width.hpp"
#include "common/base/units.hpp"
#include "coordinator/cli/node/node_result.hpp"
#include "coordinator/cli/node/untouched.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/output/progress.hpp"
#include "coordinator/operations/new_agents.hpp"

namespace ballast::cli {
namespace {

using agent_api::CommandState;
using agent_api::NodeReport;

constexpr std::chrono::milliseconds kBetweenLooks{200};

// Too late an answer is no answer; only the wait for the new agent times out.
template <class T>
Result<T> answered(Result<T> answer) {
    const bool silent = !answer && (answer.error().kind == ErrorKind::timed_out ||
                                    answer.error().kind == ErrorKind::unreachable);
    return silent ? fail(ErrorKind::unreachable,
                         "its agent is not responding: " + answer.error().message)
                  : std::move(answer);
}

Result<NodeReport> look(const agent_api::Agents& agents, const NodeIdentity& node) {
    return answered(agent_api::ask_nodes(agents, {node}).front());
}

std::string version(const NodeReport& view) {
    return view.versions.agent.empty() ? "(unknown version)" : view.versions.agent;
}

// Done, not yet (empty), or why it never will be.
Result<bool> is_done(const CommandState& command, const NodeReport& before, const NodeReport& now) {
    if (command.state == "failed" && now.agent_pid == before.agent_pid) {
        return fail(ErrorKind::refused, "nothing was changed: " + command.message);
    }
    if (command.state == "failed") {
        return fail(ErrorKind::io,
                    fmt::format("rolled back to the previous agent ({}): {}", version(now),
                                command.message.empty() ? "the new agent failed to start"
                                                        : command.message));
    }
    if (command.state != "done" || now.agent_pid == before.agent_pid) {
        return false;
    }
    if (const auto why =
            coordinator::why_jvm_was_lost(before.incarnation, now.incarnation, now.intent);
        !why.empty()) {
        return fail(ErrorKind::io,
                    fmt::format("the agent was upgraded ({}), but {}", version(now), why));
    }
    return true;
}

// "kafka-0: refused: NOT_IDLE: words": the code is what a script looks for.
Error of_node(const NodeIdentity& node, Error error) {
    if (error.kind == ErrorKind::refused && !error.code.empty()) {
        error.message = fmt::format("refused: {}: {}", error.code, error.message);
    }
    return in_context(std::move(error), node.name);
}

}  // namespace

Result<UpgradeOutcome> upgrade_agent(const UpgradePorts& ports, const UpgradeRequest& request,
                                     const NodeIdentity& node) {
    const SteadyTime begin = ports.clock.steady();
    agent_api::NodeOrder order{
        .node = node,
        .command = agent_api::make_command(agent_api::Verb::upgrade_agent, request.reason)};
    order.command.binary = request.binary;
    order.command.sha256 = request.sha256;
    UpgradeOutcome outcome;
    TRY(outcome.before, look(ports.agents, node));
    TRY_VOID(answered(agent_api::give_orders(ports.agents, {order}).front()));
    std::string last = "its agent has not been replaced yet";
    while (ports.clock.steady() - begin < request.timeout) {
        if (ports.pause(kBetweenLooks)) {
            return fail(ErrorKind::io, "interrupted while waiting; the request remains in effect");
        }
        const auto now = look(ports.agents, node);
        const auto command = now ? agent_api::ask_orders(ports.agents, {order}).front()
                                 : std::unexpected(now.error());
        if (!command) {
            last = command.error().message;
            continue;
        }
        TRY(const bool done, is_done(*command, outcome.before, *now));
        if (done) {
            outcome.after = *now;
            outcome.took = ports.clock.steady() - begin;
            return outcome;
        }
        last = fmt::format("agent {}, pid {}, command {}", version(*now), now->agent_pid,
                           command->state);
    }
    return fail(ErrorKind::timed_out,
                fmt::format("timed out after {}: {}", format_duration(request.timeout), last));
}

std::string describe(const UpgradeOutcome& outcome) {
    const NodeReport& before = outcome.before;
    const NodeReport& after = outcome.after;
    return fmt::format(
        "agent {} -> {}, pid {} -> {}, {}", version(outcome.before), version(outcome.after),
        before.agent_pid, after.agent_pid,
        after.pid == 0 ? "no JVM is running" : fmt::format("JVM {} kept running", after.pid));
}

std::string upgraded_line(const Terminal& terminal, const std::string& node,
                          const UpgradeOutcome& outcome) {
    return progress_line(terminal, node, Colour::green, "upgraded",
                         printable(describe(outcome)) + ", " + seconds_text(outcome.took));
}

int upgrade_agents(const UpgradePorts& ports, const UpgradeRequest& request,
                   const std::vector<NodeIdentity>& nodes, Terminal& terminal) {
    for (std::size_t i = 0; i < nodes.size(); ++i) {
        const NodeIdentity& node = nodes[i];
        const auto outcome = upgrade_agent(ports, request, node);
        if (!outcome) {
            const int code = report_error(terminal, of_node(node, outcome.error()),
                                          "ballast events " + node.name + " --since 10m");
            name_untouched(nodes, i + 1, terminal);
            return code;
        }
        record_node(
            terminal,
            {.name = node.name, .state = outcome->after.state, .message = describe(*outcome)});
        terminal.write(upgraded_line(terminal, node.name, *outcome) + '\n');
    }
    return kExitDone;
}

}  // namespace ballast::cli
