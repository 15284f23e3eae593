// All that the watch over a running JVM may look at, taken anew every second.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <vector>

#include "agent/recovery/start_facts.hpp"
#include "common/base/clock.hpp"

namespace ballast::agent {

struct RunningFacts {
    Role role = Role::kafka;
    Deployment deployment = Deployment::local;
    pid_t pid = 0;                            // of the JVM
    bool served = false;                      // it has served since its start
    std::chrono::milliseconds unanswered{0};  // since it last answered a probe; 0 while it does
    bool stopped_by_signal = false;           // state T of proc(5)
    std::chrono::milliseconds cpu_idle{0};    // since its CPU time last moved
    std::chrono::milliseconds disk_wait{0};   // how long threads have been in state D without end
    std::vector<DirFacts> dirs;               // space every 10 s; no locks, no meta.properties
    std::int64_t needed_free_bytes = 0;
    std::int64_t memory_maps = 0;             // of the JVM
    std::int64_t most_memory_maps = 0;        // that it may have; 0: not known
    std::chrono::milliseconds clock_jump{0};  // of the wall clock against the steady one
    // Of the node's own certificate; below 0 when it has expired, empty where it is not known.
    std::optional<std::chrono::seconds> certificate_left;
    WallTime certificate_expires = {};
    std::chrono::seconds certificate_warning = std::chrono::days{60};  // as tls::warning_period()
    bool recovering = false;                                           // the broker reads its logs
    std::chrono::milliseconds no_progress{0};                          // in the recovery
};

}  // namespace ballast::agent
