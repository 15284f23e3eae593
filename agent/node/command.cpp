#include "agent/node/command.hpp"

#include <fmt/format.h>

#include "common/base/bytes.hpp"

namespace ballast::agent {
namespace {

// Not what leaves the JVM alone, nor what is the way out.
bool acts_on_jvm(Verb verb) {
    return verb == Verb::start || verb == Verb::stop || verb == Verb::restart;
}

std::unexpected<Error> refuse(const char* code, std::string message) {
    return fail(ErrorKind::refused, std::move(message), code);
}

Result<void> check_caller(const Command& command, const Caller& caller) {
    if (caller.coordinator == command.epoch.has_value()) {
        return {};
    }
    return caller.coordinator
               ? refuse("NO_EPOCH", "a command from a coordinator must include its epoch")
               : refuse("EPOCH_NOT_YOURS",
                        "only a command from a coordinator may include an epoch");
}

Result<void> check_epoch(const Command& command, const Journal& journal) {
    if (command.epoch && *command.epoch < journal.epoch) {
        return refuse("STALE_EPOCH",
                      fmt::format("epoch {} is stale: a coordinator with epoch {} has taken over",
                                  *command.epoch, journal.epoch));
    }
    return {};
}

}  // namespace

std::string digest(const Command& command) {
    return sha256_hex(fmt::format("{}\n{}\n{}\n{}\n{}\n{}\n{}", to_string(command.verb),
                                  command.reason, command.expected_incarnation.value_or("-"),
                                  command.allow_unavailable,
                                  command.force_after.value_or(std::chrono::seconds{0}).count(),
                                  command.binary, command.sha256) +
                      command.stopped_for.value_or(""));
}

Result<Admission> admit(const Command& command, const Caller& caller, const Journal& journal,
                        const std::string& incarnation) {
    // Also of a repeated one: its epoch is kept.
    TRY_VOID(check_caller(command, caller));
    if (const auto* earlier = journal.find_command(command.id)) {
        if (earlier->digest != digest(command)) {
            return refuse(
                "ID_REUSED",
                fmt::format("the ID {} was already used for a different command", command.id));
        }
        return Admission::repeated;
    }
    TRY_VOID(check_epoch(command, journal));
    if (command.expected_incarnation && *command.expected_incarnation != incarnation) {
        return refuse("WRONG_INCARNATION", fmt::format("the JVM is {}, but the command expects {}",
                                                       incarnation.empty() ? "gone" : incarnation,
                                                       *command.expected_incarnation));
    }
    if (journal.hold && acts_on_jvm(command.verb)) {
        return refuse("ON_HOLD",
                      fmt::format("the node is on hold, set by {}{}{}; release the hold first",
                                  journal.hold->by, journal.hold->reason.empty() ? "" : ": ",
                                  journal.hold->reason));
    }
    return Admission::fresh;
}

Result<void> check_in_time(const Command& command, WallTime now) {
    if (!command.expires) {
        return {};
    }
    if (command.epoch && *command.expires - now > kLongestOrder) {
        return refuse("CLOCKS_DIFFER",
                      fmt::format("the command is valid until {}, but the time on this node is {}: "
                                  "the clocks of the two hosts differ",
                                  to_rfc3339(*command.expires, true), to_rfc3339(now, true)));
    }
    if (now <= *command.expires) {
        return {};
    }
    return refuse("EXPIRED",
                  fmt::format("the command expired at {} and arrived at {}: it was delayed, or the "
                              "clocks of the two hosts differ",
                              to_rfc3339(*command.expires, true), to_rfc3339(now, true)));
}

}  // namespace ballast::agent
