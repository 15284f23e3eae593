// Decides whether a change makes client requests fail that worked before. Pure.
#pragma once

#include <deque>
#include <span>
#include <string>

#include "coordinator/operations/step.hpp"

namespace ballast::coordinator {

inline constexpr const char* kClientErrors = "CLIENT_ERRORS";

// Call this just before more brokers get a change. `changed` names a trial's broker, whose errors
// are no excuse for theirs.
void begin_client_check(Operation& operation, ClientWatch& watch, const ClusterView& view,
                        std::string_view changed = {});

struct ClientVerdict {
    enum class Outcome : std::uint8_t { watching, passed, failed };
    Outcome outcome = Outcome::watching;
    std::string failure = {};  // "Produce requests fail with INVALID_TIMESTAMP on kafka-1 (...)"
};

// Call this in every step of a dynamic change, with the brokers that have it. After a failure, it
// halts the operation if the settings must not be taken back. A resume accepts the same errors.
ClientVerdict judge_trial(Operation& operation, ClientWatch& watch, const Situation& now,
                          std::span<const std::string> changed);

// Judges the brokers that a rolling change has restarted last. It returns true if the operation
// must not go on.
bool waits_for_clients(Operation& operation, ClientWatch& watch, const Situation& now, Step& step);

// The errors for which earlier operations were stopped, and that their changes may have caused.
ErrorKeys find_suspect_errors(const std::deque<Operation>& operations, const ClusterView& view,
                              WallTime now);

}  // namespace ballast::coordinator
