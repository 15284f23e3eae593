// Decides whether a change makes client requests fail that worked before. Pure.
#pragma once

#include <deque>
#include <span>
#include <string>

#include "coordinator/operations/step.hpp"

namespace ballast::coordinator {

inline constexpr const char* kClientErrors = "CLIENT_ERRORS";

// Whether the operation is a change that its clients can stop.
bool is_judged(const Operation& operation, const ClusterView& view);

// Call this first in every step.
void observe_clients(const Operation& operation, ClientWatch& watch, const Situation& now);

// The first change waits until the agents have said which topics are written.
bool awaits_usual_traffic(const Operation& operation, const ClientWatch& watch,
                          const Situation& now, Step& step);

// Call this just before more brokers get a change, so that their errors until then are no news.
void note_errors_so_far(Operation& operation, ClientWatch& watch, const ClusterView& view);

// The brokers that were changed last have yet to be watched.
void begin_client_watch(Operation& operation, ClientWatch& watch);

struct ClientVerdict {
    // A suspected change gets no further broker's leaders, whereas a watched one may.
    enum class Outcome : std::uint8_t { watching, suspected, passed, failed };
    Outcome outcome = Outcome::watching;
    std::string failure = {};  // "Produce requests fail with INVALID_TIMESTAMP on kafka-1 (...)"
};

// Call this in every step of a dynamic change, with the brokers that have it. After a failure, it
// halts the operation if the settings must not be taken back. A resume accepts the same errors.
ClientVerdict judge_trial(Operation& operation, ClientWatch& watch, const Situation& now,
                          std::span<const std::string> changed);

// Call this once the settings are gone again. They have passed if all errors that were held against
// them go on without them. The trial is then repeated, but only once.
ClientVerdict::Outcome judge_take_back(Operation& operation, ClientWatch& watch,
                                       const Situation& now);

// Judges all brokers that a rolling change has restarted, and adds its wait to the step.
ClientVerdict judge_restarted(Operation& operation, ClientWatch& watch, const Situation& now,
                              Step& step);
void halt_rolling_change(Operation& operation, const ClientWatch& watch, WallTime at);

// The errors for which earlier operations were stopped, and that their changes may have caused.
ErrorKeys find_suspect_errors(const std::deque<Operation>& operations, const ClusterView& view,
                              WallTime now);

}  // namespace ballast::coordinator
