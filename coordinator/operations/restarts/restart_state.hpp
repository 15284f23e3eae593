// What restarts and agent upgrades remember between steps, and how answers change it. Pure.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "common/base/clock.hpp"
#include "coordinator/operations/order.hpp"

namespace ballast::coordinator {

// A node whose turn it is.
struct NodeInHand {
    SteadyTime moved{};  // the last progress, or else the beginning of its turn

    // What its reports have shown.
    std::set<std::string> stages;          // Each new one is progress.
    std::int64_t recovered = 0;            // the most logs that it had read; more is progress, too
    std::optional<std::size_t> behind;     // the fewest partitions; fewer is progress, too
    std::string served_first;              // the JVM that did; that another one does is no progress
    std::optional<SteadyTime> served;      // since when its new JVM serves, as far as was seen
    std::optional<SteadyTime> held_since;  // It was HELD again after a repair had started it.
    std::int64_t agent_pid = 0;            // of the agent that an upgrade replaces

    // What became of its order.
    std::optional<SteadyTime> sent;  // the last time
    bool taken = false;              // the agent has it
    bool obeyed = false;             // and has carried it out, by its own word
    std::string refusal;             // its words, or why it was not asked
    bool disobeys = false;           // for a reason that only a person removes
    bool would_not_start = false;    // again, and so does not stop
};
using NodesInHand = std::map<std::string, NodeInHand, std::less<>>;

struct RestartState {
    NodesInHand nodes;
    bool awaits_canaries = false;  // The batch may hand its leaders over, but must not stop yet.
    // Agents that disobey one order after the other: since when, and the last one.
    std::map<std::string, std::pair<SteadyTime, SteadyTime>, std::less<>> disobeying;
    // All nodes that are left could not start again, as their agents tell; since then.
    std::optional<SteadyTime> none_would_start;
    // Since when the nodes may not switch to the other controller listener.
    std::optional<SteadyTime> switch_refused;
    std::optional<SteadyTime> port_blocked;  // The same for a failed login alone.
    std::optional<SteadyTime> offered;       // the last offers of a document that all have by now
};

// If a new coordinator finds a node in the middle of its turn, the progress deadline starts now.
NodeInHand& watch_of(NodesInHand& nodes, const std::string& name, SteadyTime now);

// Takes the answer to a RestartOrder or an AgentUpgradeOrder.
void on_restart_answer(NodesInHand& nodes, const std::string& name,
                       const Result<OrderState>& answer);

}  // namespace ballast::coordinator
