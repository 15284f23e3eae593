// An order to a node, as POST /v1/commands takes it, and what the agent says of it.
#pragma once

#include <json/forwards.h>

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "common/base/clock.hpp"
#include "common/base/result.hpp"

namespace ballast::agent_api {

enum class Verb : std::uint8_t {
    start,
    stop,      // stays stopped over restarts of the agent and of the machine
    restart,   // of the JVM
    shutdown,  // the JVM, then init and agent; what is wanted stays as it is
    hold,      // nobody acts on the node, the JVM stays as it is
    release,
    upgrade_agent,
    thread_dump,  // into the node's log
    claim,        // of a coordinator: nothing but its epoch, so that no earlier one is obeyed
};
std::string_view to_string(Verb verb);
// Errors: invalid, with all names.
Result<Verb> parse_verb(std::string_view text);

constexpr std::size_t kLongestReason = 1000;  // bytes

struct Command {
    std::string id;  // chosen by the caller; a repeated one gives the first answer
    Verb verb = Verb::start;
    std::string reason;
    std::optional<std::string> expected_incarnation;
    std::optional<std::uint64_t> epoch;               // of a coordinator, and only of one
    std::optional<std::chrono::seconds> force_after;  // the time to KILL
    std::string binary;                               // of upgrade_agent: a path on this machine
    std::string sha256;                               // of the binary
    std::optional<WallTime> expires;  // reaching us later, in a buffer or by a detour, it is void
    bool allow_unavailable = false;   // of a restart: partitions may be unavailable meanwhile
    std::optional<std::string> stopped_for = {};  // See stop_purpose.hpp. Only a stop has it.

    bool operator==(const Command&) const = default;
};

// With members that older agents know.
std::string to_json(const Command& command);
// Unknown members are refused. Errors: invalid, with the member's pointer.
Result<Command> parse_command(std::string_view json);

// What the answer to a command and GET /v1/commands/ID say of it.
struct CommandState {
    std::string id;
    std::string verb;
    std::string by;       // the name in the certificate of who gave it
    std::string state;    // accepted, done, failed, superseded
    std::string message;  // why it failed; else mostly empty
};
// Beside it the answer has the node's report.
Json::Value to_json_value(const CommandState& command, Json::Value node);
// Errors: invalid.
Result<CommandState> read_command_state(std::string_view json);

}  // namespace ballast::agent_api
