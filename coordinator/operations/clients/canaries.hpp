// What the brokers' canaries tell during an operation, and what that holds up. Pure.
#pragma once

#include <optional>

#include "coordinator/operations/advance.hpp"

namespace ballast::coordinator {

// Orders them for as long as the operation acts.
void keep_canaries(Attention& attention, const Situation& now, Step& step);

// Keeps the longest wait in the operation.
void note_waits(Operation& operation, const ClusterView& view);

// Why the next batch does not begin yet for clients' sake; empty: it may.
std::optional<Blocker> clients_object(Operation& operation, Attention& attention,
                                      const Situation& now);

// Before the first batch: says of whose clients nothing is known.
void tell_blind_spots(Operation& operation, const Situation& now);

}  // namespace ballast::coordinator
