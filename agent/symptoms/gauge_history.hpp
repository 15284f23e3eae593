// What the rules of the gauges ask about earlier readings. Pure.
#pragma once

#include <algorithm>
#include <ranges>

#include "agent/symptoms/gauge_table.hpp"

namespace ballast::agent {

// The readings from the last one that is at least `span` older than the newest. It is empty if the
// history is shorter.
inline auto readings_over(const GaugeHistory& history, std::chrono::seconds span) {
    const auto start = std::ranges::find_if(history | std::views::reverse, [&](const auto& one) {
        return history.back().at - one.at >= span;
    });
    return std::ranges::subrange(start == history.rend() ? history.end() : std::prev(start.base()),
                                 history.end());
}

bool holds_over(const GaugeHistory& history, std::chrono::seconds span, auto holds) {
    const auto readings = readings_over(history, span);
    return !readings.empty() &&
           std::ranges::all_of(readings, [&](const auto& one) { return holds(one.sum()); });
}

inline double detail_of(const GaugeReading& reading, const std::string& key = {}) {
    const auto found = reading.details.find(key);
    return found == reading.details.end() ? 0 : found->second;
}

}  // namespace ballast::agent
