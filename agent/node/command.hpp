// Who may give a node which command. Pure.
#pragma once

#include <chrono>
#include <cstdint>
#include <string>

#include "agent/node/journal.hpp"
#include "common/agent_api/command.hpp"
#include "common/base/clock.hpp"
#include "common/base/result.hpp"

namespace ballast::agent {

using agent_api::Command;
using agent_api::Verb;

// Equal for equal commands only; whose epoch it carries and when it ends are no part of a command:
// a coordinator goes on with what its predecessor began.
std::string digest(const Command& command);

struct Caller {
    std::string name;  // of the certificate
    bool coordinator = false;
};

enum class Admission : std::uint8_t { fresh, repeated };

// May the caller give this command now? `incarnation` is the running JVM's, or empty.
// Errors: refused, with code ID_REUSED, NO_EPOCH (a coordinator must send one), EPOCH_NOT_YOURS
// (only a coordinator has one), STALE_EPOCH, WRONG_INCARNATION or ON_HOLD.
Result<Admission> admit(const Command& command, const Caller& caller, const Journal& journal,
                        const std::string& incarnation);

// A coordinator's command is good for 10 s; one that seems to be good for longer comes from a clock
// that is ahead of ours, and would still be obeyed when its sender has given it up.
constexpr std::chrono::seconds kLongestOrder{15};

// Errors: refused, with code EXPIRED or CLOCKS_DIFFER.
Result<void> check_in_time(const Command& command, WallTime now);

}  // namespace ballast::agent
