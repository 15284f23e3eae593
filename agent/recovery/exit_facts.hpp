// All that the explanation of a JVM's end may look at.
#pragma once

#include <cstdint>
#include <deque>
#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "agent/logs/log_entry.hpp"
#include "agent/recovery/finding.hpp"
#include "common/cluster/node_identity.hpp"

namespace ballast::agent {

// The report (hs_err) that a JVM left which crashed, or which the machine gave no memory.
struct CrashReport {
    std::filesystem::path file{};  // empty: none
    std::string words{};           // of its head: "SIGSEGV (0xb) in V  [libjvm.so+0x8b0022]"
    bool no_memory = false;        // the machine gave it none: no fault of the JVM's
    std::int64_t memory_maps = 0;
    std::int64_t most_memory_maps = 0;  // vm.max_map_count; 0: not known
};

struct ExitFacts {
    std::string node;  // "kafka-0"
    Role role = Role::kafka;
    int exit_code = 0;  // meaningful where signal is 0
    int signal = 0;
    bool asked = false;          // it was being stopped
    bool served = false;         // it was seen serving
    bool clean_markers = false;  // of a broker: every log dir has its marker
    bool oom_killed = false;     // the control group's count of such kills rose in its life
    CrashReport crash{};
    // Of a broker whose end may come from there: the first files that are damaged.
    std::vector<std::filesystem::path> damaged_checkpoints;
    std::int64_t largest_data_file = 0;  // of a ZooKeeper server, in version-2
    std::deque<LogEntry> recent;         // the last entries of its log, oldest first
    Deployment deployment = Deployment::local;
    std::filesystem::path damaged_metadata{};  // This is looked for only after a failed start.
    std::string heap_pool{};                   // The broker's pool, if that sets the heap.
};

enum class AfterExit : std::uint8_t {
    restart,  // within the budget
    excused,  // start again soon; says nothing about the node, so it is not counted
    hold,     // another start would end in the same way
};

struct ExitVerdict {
    AfterExit after = AfterExit::restart;
    Finding finding;
};

}  // namespace ballast::agent
