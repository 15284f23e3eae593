// The stage "nodes take turns": some are in hand, and the next ones are once these are back. What
// each is ordered, and when it is back, is its parameter. Pure.
#pragma once

#include <optional>
#include <string_view>

#include "coordinator/operations/advance.hpp"

namespace ballast::coordinator {

struct Turns {
    std::string_view one;      // "kafka-1 restarts"
    std::string_view many;     // "kafka-1, kafka-4 restart"
    bool ends_jvm = false;     // who has none is left out
    bool loads_nodes = false;  // for long
    // Of a node that does not come back: until a person has looked nothing else is touched, or the
    // operation is over.
    OperationEvent first_failure = OperationEvent::lost;
    // Who is next, by fresh facts. Empty: `step` says what it waits for.
    std::optional<Batch> (*choose)(Operation& operation, Attention& attention, const Situation& now,
                                   Step& step) = nullptr;
    // Looks at each node in hand, gives the orders that are due, and says in `step` what it waits
    // for. True where none is in hand (any more).
    bool (*follow)(Operation& operation, Attention& attention, const Situation& now,
                   Step& step) = nullptr;

    bool starts_failing_nodes = false;  // Its change may repair them.

    // Clients are asked what they feel.
    bool is_felt() const { return ends_jvm || loads_nodes; }
};

void take_in_hand(const Turns& turns, const Batch& batch, Operation& operation,
                  Attention& attention, const Situation& now);

void take_turns(const Turns& turns, Operation& operation, Attention& attention,
                const Situation& now, Step& step);

}  // namespace ballast::coordinator
