// The stage "nodes take turns": some are in hand, and the next ones are once these are back. What
// each is ordered, and when it is back, is its parameter. Pure.
#pragma once

#include <cstdint>
#include <string_view>

#include "coordinator/operations/restarts/restart_state.hpp"
#include "coordinator/operations/step.hpp"

namespace ballast::coordinator {

// How a kind of operation chooses its batches and follows them. advance.cpp calls the functions.
enum class Procedure : std::uint8_t {
    none,
    restarts,
    agents,
    settings,
    migration,
    votes,
    moves,
    disk_moves
};

struct Turns {
    std::string_view one;      // "kafka-1 restarts"
    std::string_view many;     // "kafka-1, kafka-4 restart"
    bool ends_jvm = false;     // who has none is left out
    bool loads_nodes = false;  // for long
    // Of a node that does not come back: until a person has looked nothing else is touched, or the
    // operation is over.
    OperationEvent first_failure = OperationEvent::lost;
    Procedure procedure = Procedure::none;
    bool starts_failing_nodes = false;  // Its change may repair them.

    // Clients are asked what they feel.
    bool is_felt() const { return ends_jvm || loads_nodes; }
};

void take_in_hand(const Turns& turns, const Batch& batch, Operation& operation, NodesInHand& nodes,
                  const Situation& now);

}  // namespace ballast::coordinator
