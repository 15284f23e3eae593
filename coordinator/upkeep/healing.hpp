// Decides when the partitions of a dead broker are re-replicated on the other brokers. Pure.
#pragma once

#include <optional>
#include "coordinator/model/cluster_view.hpp"
#include "coordinator/operations/journal/operation_book.hpp"

namespace ballast::coordinator {

inline constexpr const char* kByHealing = "self-healing";

// This is lost with the process, and the waiting time then begins again.
struct HealingWatch {
    struct Absence {
        SteadyTime since;
        SteadyTime eligible_since;  // Nothing has forbidden healing since then.
    };
    std::map<std::int32_t, Absence> absent;  // by broker ID
};

struct HealingStep {
    std::vector<Notice> notices;
    std::optional<OperationRequest> request;
};

// `after` is empty if healing is off. The gate checks a request for disk space and leaders.
HealingStep decide_healing(HealingWatch& watch, const ClusterView& view, const OperationBook& book,
                           std::optional<std::chrono::milliseconds> after);

}  // namespace ballast::coordinator
