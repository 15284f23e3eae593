// What goes wrong while a cluster is rolled, and what people ask for: a list that is made from the
// seed and nothing else, so that a part of it can be run again.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "coordinator/operations/operation.hpp"
#include "tests/sim/agent/timeline.hpp"

namespace ballast::sim::rolls {

using sim::Milliseconds;

enum class FaultKind : std::uint8_t {
    jvm_killed,
    never_back,        // the node's next starts take as long as the fault lasts
    slow_catch_up,     // likewise, until it is in sync
    agent_killed,      // the JVM lives on; the next agent comes after that time
    machine_dead,      // agent and JVM at once: nobody tells of it
    agent_frozen,      // what reaches it meanwhile is handled afterwards
    agent_disk_hangs,  // its journal is written afterwards
    messages_lost,     // of the node, one in two
    messages_slow,     // up to eight seconds
    messages_twice,
    coordinator_killed,  // at one of its next writes, before or after it; another one comes
    coordinator_frozen,  // another one takes its place, and it wakes up later
    journal_full,
    clock_jump,  // of the node's machine
    reassignment,
    held_by_person,
    paused_by_person,  // and resumed
};
constexpr std::array<std::string_view, 17> kFaultNames{
    "JVM killed",         "never back",         "slow catch-up", "agent killed",  "machine dead",
    "agent frozen",       "agent's disk hangs", "messages lost", "messages slow", "messages twice",
    "coordinator killed", "coordinator frozen", "journal full",  "clock jump",    "reassignment",
    "held by a person",   "paused by a person"};

struct Fault {
    Milliseconds at = 0;
    FaultKind kind = FaultKind::jvm_killed;
    std::uint32_t node = 0;
    Milliseconds span = 0;
};
std::string to_string(const Fault& fault);

// Of the coordinator, or of a node's agent, at one write of its journal.
struct Crash {
    std::optional<std::size_t> node;  // empty: the coordinator
    int write = 0;                    // from 1 on; 0: none
    bool written = false;             // whether it has come to the disk
};
std::string to_string(const Crash& crash);

// A person cancels the operation, and a node dies for good around that moment.
struct Cancel {
    Milliseconds at = 0;
    std::size_t dead_node = 0;
    Milliseconds dies_at = 0;
    bool agent_survives = false;
    bool coordinator_restarts = false;
};

struct History {
    std::uint64_t seed = 0;
    coordinator::OperationKind kind = coordinator::OperationKind::roll;
    Crash crash;
    int brokers = 3;
    int max_parallel = 0;  // 0: as many as is safe
    std::vector<Fault> faults;
    std::optional<Cancel> cancel = {};
};
// `kinds` empty: three of all.
History make_history(std::uint64_t seed, std::vector<FaultKind> kinds = {});

}  // namespace ballast::sim::rolls
