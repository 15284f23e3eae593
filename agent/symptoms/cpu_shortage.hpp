// Finds out from a JVM's control groups whether it gets the CPU time that it needs. Sources: the
// kernel's cgroup-v2.rst, sched-bwc.rst and psi.rst.
#pragma once

#include <sys/types.h>

#include <deque>
#include <filesystem>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "agent/symptoms/log_digest.hpp"
#include "common/agent_api/symptoms.hpp"

namespace ballast::agent {

struct CpuReading {
    struct Limit {
        std::int64_t quota_us = 0;
        std::int64_t period_us = 0;
        std::int64_t throttled_periods = 0;
    };
    // By directory. The limit of a parent, such as a pod or a slice, applies too.
    std::map<std::string, Limit> limits;
    // How long all threads of the group have waited for a CPU together. Only v2 has this.
    std::optional<std::int64_t> stalled_us;
};

// It reads only files that are in memory.
CpuReading read_cpu_groups(pid_t pid, const std::filesystem::path& root = "/");

// Pure.
class CpuHistory {
  public:
    void add(CpuReading reading, SteadyTime now);
    // Puts its symptom first, and makes the long pauses in `found` a consequence of it.
    void explain(std::vector<agent_api::Symptom>& found, const SymptomSubject& node,
                 bool is_ready) const;

  private:
    std::deque<std::pair<SteadyTime, CpuReading>> readings_;

    std::optional<agent_api::Symptom> find_throttling(const SymptomSubject& node,
                                                      bool suffers) const;
    std::optional<agent_api::Symptom> find_pressure(bool suffers) const;
};

}  // namespace ballast::agent
