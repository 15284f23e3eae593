// What brokers tell of the partitions that move: how much has come, and how fast clients add to
// them. Pure.
#pragma once

#include "coordinator/operations/advance.hpp"

namespace ballast::coordinator {

// Partitions of one topic are added one after the other.
void ask_about(Step::Asked& asked, std::int32_t broker, const std::string& topic,
               std::int32_t partition);

// The answers to a step's questions, of the brokers that gave one.
struct Measures {
    std::map<std::int32_t, DiskUse> copying;
    std::map<std::int32_t, DiskUse> written;
    SteadyTime taken{};
};
void note_measures(MoveAttention& moving, const Moves& moves, Measures measures);

}  // namespace ballast::coordinator
