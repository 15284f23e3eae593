// What brokers tell of the partitions that move: how much has come, and how fast clients add to
// them. Pure.
#pragma once

#include "coordinator/operations/moves/move_state.hpp"
#include "coordinator/operations/step.hpp"

namespace ballast::coordinator {

// Partitions of one topic are added one after the other.
void ask_about(Step::Asked& asked, std::int32_t broker, const std::string& topic,
               std::int32_t partition);

// A new replica lacks this many bytes. Only a new low is progress: a copy that grows more slowly
// than clients write never arrives.
void note_lag(MoveState& moving, std::size_t move, std::int32_t broker, std::int64_t bytes);

// The answers to a step's questions, of the brokers that gave one.
struct Measures {
    std::map<std::int32_t, DiskUse> copying;
    std::map<std::int32_t, DiskUse> written;
    SteadyTime taken{};
};
void note_measures(MoveState& moving, const Moves& moves, Measures measures);

}  // namespace ballast::coordinator
