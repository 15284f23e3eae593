#include "coordinator/cli/node/order_verdict.hpp"

#include <fmt/format.h>

#include "common/agent_api/stop_purpose.hpp"
#include "coordinator/operations/restarts/new_agents.hpp"

namespace ballast::cli {
namespace {

using agent_api::CommandState;
using agent_api::NodeReport;
using agent_api::Verb;
using enum agent_api::Verb;
using Step = OrderVerdict::Step;

std::string held_text(const NodeReport& report) {
    return report.code.empty() ? fmt::format("HELD: {}", report.reason)
                               : fmt::format("HELD ({}): {}", report.code, report.reason);
}

// Of the verbs after which the JVM shall run.
OrderVerdict judge_start(const NodeReport& report, bool other_jvm, std::string done) {
    if (!report.run_wanted()) {
        return {Step::failed, "the node was stopped by another command"};
    }
    if (report.ready && other_jvm) {
        return {Step::done, std::move(done)};
    }
    return report.state == node_state::kHeld ? OrderVerdict{Step::failed, held_text(report)}
                                             : OrderVerdict{};
}

}  // namespace

std::optional<std::string> already_there(Verb verb, const NodeReport& report) {
    switch (verb) {
        case stop:
            // The end of a maintenance would start the node, unless it is stopped again.
            if (report.state == node_state::kStopped && !report.run_wanted() &&
                stop_purpose(report).empty()) {
                return "already stopped";
            }
            return std::nullopt;
        case start:
            if (report.ready && report.run_wanted() && !report.on_hold) {
                return "already running";
            }
            return std::nullopt;
        case restart:
            return std::nullopt;
        case hold:
            return report.on_hold ? std::optional("already on hold, set by " + report.on_hold->by)
                                  : std::nullopt;
        case release:
            return report.on_hold ? std::nullopt : std::optional<std::string>("not on hold");
        default:
            return std::nullopt;
    }
}

OrderVerdict judge_order(Verb verb, const std::string& before, const NodeReport& report,
                         const std::optional<CommandState>& command) {
    if (command && command->state == "failed") {
        return {Step::failed, command->message.empty() ? held_text(report) : command->message};
    }
    if (command && command->state == "superseded") {
        return {Step::failed, "the request was superseded by another command: " + command->message};
    }
    switch (verb) {
        case stop:
            return report.state == node_state::kStopped && report.pid == 0
                       ? OrderVerdict{Step::done, "stopped"}
                       : OrderVerdict{};
        case start:
            return judge_start(report, true, "running");
        case restart:
            return judge_start(report, report.incarnation != before, "restarted");
        case hold:
            return report.on_hold ? OrderVerdict{Step::done, "hold set"} : OrderVerdict{};
        case release:
            if (report.on_hold) {
                return {};
            }
            return report.run_wanted() ? judge_start(report, true, "released")
                                       : OrderVerdict{Step::done, "released"};
        default:
            return {};
    }
}

OrderVerdict judge_upgrade(const NodeReport& before, const NodeReport& report,
                           const std::optional<CommandState>& command) {
    const bool is_same_agent = report.agent_pid == before.agent_pid;
    if (command && command->state == "failed") {
        return is_same_agent
                   ? OrderVerdict{Step::refused, "nothing was changed: " + command->message}
                   : OrderVerdict{Step::failed,
                                  "rolled back to the previous agent: " + command->message};
    }
    if (!command || command->state != "done" || is_same_agent) {
        return {};
    }
    const auto loss =
        coordinator::why_jvm_was_lost(before.incarnation, report.incarnation, report.intent);
    return loss.empty() ? OrderVerdict{Step::done, describe_upgrade(before, report)}
                        : OrderVerdict{Step::failed, "the agent was upgraded, but " + loss};
}

std::string describe_upgrade(const NodeReport& before, const NodeReport& after) {
    const auto version_in = [](const NodeReport& report) {
        return report.versions.agent.empty() ? "(unknown version)" : report.versions.agent;
    };
    return fmt::format(
        "agent {} -> {}, pid {} -> {}, {}", version_in(before), version_in(after), before.agent_pid,
        after.agent_pid,
        after.pid == 0 ? "no JVM is running" : fmt::format("JVM {} kept running", after.pid));
}

}  // namespace ballast::cli
