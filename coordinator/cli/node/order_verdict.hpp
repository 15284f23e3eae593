// Whether a node is where an order wants it to be. Pure.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "common/agent_api/command.hpp"
#include "common/agent_api/node_report.hpp"

namespace ballast::cli {

// "already stopped": the order would change nothing. Empty where it would.
std::optional<std::string> already_there(agent_api::Verb verb, const agent_api::NodeReport& report);

struct OrderVerdict {
    enum class Step : std::uint8_t { wait, done, failed, refused };
    Step step = Step::wait;
    std::string text;  // in words, where it is not to be waited for any more
};

// After the order was taken. `before` is the incarnation of the JVM that ran when it was given;
// `command` is what the agent says of the order, where it says something.
OrderVerdict judge_order(agent_api::Verb verb, const std::string& before,
                         const agent_api::NodeReport& report,
                         const std::optional<agent_api::CommandState>& command);

// The same for an upgrade of the agent, which is done once a new agent reports the same JVM.
OrderVerdict judge_upgrade(const agent_api::NodeReport& before, const agent_api::NodeReport& report,
                           const std::optional<agent_api::CommandState>& command);

// For example "agent 0.5.0 -> 0.6.0, pid 1201 -> 1322, JVM 1210 kept running".
std::string describe_upgrade(const agent_api::NodeReport& before,
                             const agent_api::NodeReport& after);

}  // namespace ballast::cli
