// What the moves of leadership remember between steps. They ignore the answers to their orders,
// because Kafka's metadata shows the result.
#pragma once

#include <cstddef>
#include <optional>
#include <set>
#include <string>

#include "common/base/clock.hpp"

namespace ballast::coordinator {

// What is known beside the journal while changed replica orders are restored.
struct ReorderWatch {
    std::set<std::string> seen;       // partitions whose changed order was in the metadata
    std::optional<SteadyTime> since;  // the last change, or else the first look
    SteadyTime restored{};            // the last request
};

struct HandoverState {
    std::string batch;            // identifies the brokers' turn
    std::set<std::string> tried;  // Each partition gets one attempt.
    SteadyTime began{};
    SteadyTime ordered{};
    bool is_over = false;
    // Topics that these brokers led without any traffic. All others count as busy.
    std::set<std::string> idle_topics = {};
};

struct LeaderState {
    HandoverState handover;
    ReorderWatch reorders;

    // The return of the preferred leaders.
    std::size_t away = 0;       // at the last look
    SteadyTime moved{};         // when that was less than before
    SteadyTime excused{};       // when clients waited, so that none was asked to move
    SteadyTime elected{};       // the last order
    SteadyTime served{};        // when its new leaders were seen to serve
    std::size_t elections = 0;  // the step that the return has reached
    SteadyTime tended{};        // The last call of return_leaders().
};

}  // namespace ballast::coordinator
