// What the brokers' canaries tell during an operation, and what that holds up. Pure.
#pragma once

#include <chrono>
#include <optional>

#include "coordinator/operations/leaders/leader_state.hpp"
#include "coordinator/operations/step.hpp"

namespace ballast::coordinator {

// A canary's record may wait this long before it holds anything up, unless more proves normal.
constexpr std::chrono::milliseconds kClientsMayWait{500};

struct CanaryState {
    SteadyTime ordered{};  // last
    std::optional<SteadyTime> first_ordered;
    SteadyTime clients_waited{};  // when that was seen last between two batches
    // What clients wait while nothing is restarted does not hold a roll for ever: learnt between
    // two batches, from the longest wait since the first that was too long.
    std::chrono::milliseconds clients_may_wait = kClientsMayWait;
    std::optional<SteadyTime> learns_since;
    std::chrono::milliseconds longest_wait{0};
};

// Orders them for as long as the operation acts.
void keep_canaries(CanaryState& canaries, bool judges_change, const Situation& now, Step& step);

// Keeps the longest wait in the operation.
void note_waits(Operation& operation, const ClusterView& view);

// Why the next batch does not begin yet for clients' sake; empty: it may.
std::optional<Blocker> clients_object(Operation& operation, CanaryState& canaries,
                                      const Situation& now);

// Blocks a stop until a stall from the last return of leaders would have shown.
std::optional<Blocker> pause_after_elections(const CanaryState& canaries,
                                             const LeaderState& leaders, const Situation& now);

// Before the first batch: says of whose clients nothing is known.
void tell_blind_spots(Operation& operation, const Situation& now);

}  // namespace ballast::coordinator
