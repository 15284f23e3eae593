// How the cluster is, in one word and with every reason. Pure.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "coordinator/model/cluster_view.hpp"
#include "coordinator/plan/finding.hpp"
#include "coordinator/plan/health/planned_restarts.hpp"

namespace ballast::coordinator {

enum class Verdict : std::uint8_t { ok, degraded, unsafe, unknown };
std::string_view to_string(Verdict verdict);  // "OK", "DEGRADED", "UNSAFE", "UNKNOWN"

struct Health {
    // UNSAFE: data cannot be written or read, or the next failure may lose some. UNKNOWN: nothing
    // is known to be unsafe, but not enough is known.
    Verdict verdict = Verdict::unknown;
    std::vector<Finding> findings;  // planned restarts first, then the worst
    // Who must not be restarted now, and why: what the plan of a roll refuses.
    std::vector<Blocker> restart_blockers;
    bool restart_blocked() const { return !restart_blockers.empty(); }
};

Health judge(const ClusterView& view, const PlannedRestarts& planned = {});

}  // namespace ballast::coordinator
