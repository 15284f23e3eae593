// One history: random commands and faults, after which the cluster must settle.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace ballast::sim::operators {

enum class Plant : std::uint8_t {
    none,
    late_replicas_unseen,
    cancel_starts_nothing,
    throttle_removal_lost,
    strays_unseen,
    ensemble_unchanged,
    cordons_stay,
    nodes_not_compared,
    outdated_operation_continues,
    placement_ignored,
    drain_records_unread,
    controllers_not_introduced,
    old_logs_kept,
    no_trial,
    dynamic_value_stays,
    announcements_not_awaited,
    blocked_port_unseen,
};

struct Setting {
    std::uint64_t seed = 0;
    Plant plant = Plant::none;
    bool traces = false;
};

struct Event {
    int after = 0;             // seconds since the previous event
    std::size_t kind = 0;      // a row of the table in history.cpp
    std::uint64_t choice = 0;  // selects its arguments
};

// How often each thing happened.
using Counts = std::map<std::string, std::uint64_t>;

struct Violation {
    std::string invariant;  // empty if all hold
    std::string detail;
};

std::size_t event_kind(std::string_view name);
std::vector<Event> make_events(std::uint64_t seed);
Violation run_history(const Setting& setting, const std::vector<Event>& events, Counts& counts);
Violation run_maintenance_history(const Setting& setting, Counts& counts);

}  // namespace ballast::sim::operators
