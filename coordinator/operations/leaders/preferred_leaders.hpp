// A broker that was started without an operation (by a person, by its agent after a crash, at `up`)
// leads again what it should, as after a roll. Pure.
#pragma once

#include <chrono>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "coordinator/operations/leaders/leader_state.hpp"
#include "coordinator/operations/step.hpp"

namespace ballast::coordinator {

// What is remembered between two looks. The next coordinator does without: it looks itself.
struct LeaderWatch {
    // The time in which a broker serves without a break.
    struct Spell {
        std::string incarnation;
        std::chrono::sys_seconds since;
        SteadyTime seen;          // first
        bool is_settled = false;  // it leads what it should, or that was given up
    };
    std::map<std::string, Spell, std::less<>> brokers;
    std::optional<SteadyTime> looked;  // at metadata of that time
    LeaderState leaders;               // while leaders return
    std::string returning;             // to whom, as was told; empty: nobody
    std::string settled_roll;          // the cancelled roll whose leaders have returned
};

struct LeaderStep {
    std::vector<Order> orders;
    std::vector<std::string> events;
};

// Called while there is no operation, not even one that is paused or halted. Only preferred leaders
// are moved, as Kafka's own balancer does; each broker once in each spell, so that who moves
// leaders on purpose later is left alone.
LeaderStep look_after_leaders(LeaderWatch& watch, const Situation& now);

// Takes the place of look_after_leaders() for an attached cluster. If `last` is a roll that was
// just cancelled, it returns leadership to the brokers that the roll has touched.
LeaderStep return_leaders_after_cancel(LeaderWatch& watch, const Operation& last,
                                       const Situation& now);

}  // namespace ballast::coordinator
