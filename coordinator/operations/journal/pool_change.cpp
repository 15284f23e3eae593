#include "coordinator/operations/journal/pool_change.hpp"

#include <algorithm>

#include "common/document/pools.hpp"

namespace ballast::coordinator {

document::Document with_pools(document::Document present, const Goal& goal, PoolPhase phase) {
    auto [before, after] = goal.pools.value_or(PoolChange{});
    const int default_before = goal.replicas_before - broker_count(before);
    int default_pool = goal.replicas - broker_count(after);
    if (phase == PoolPhase::before) {
        default_pool = default_before;
        after = before;
    } else if (phase == PoolPhase::both) {
        default_pool = std::max(default_pool, default_before);
        after = merged_pools(before, after);
    }
    present.kafka.replicas = default_pool;
    present.kafka.pools =
        with_heaps_of(pools_with_brokers(present.kafka.pools), pools_with_brokers(after));
    return present;
}

bool moves_between_pools(const Goal& goal) {
    return goal.pools && !goal.joining.empty() && !goal.leaving.empty();
}

}  // namespace ballast::coordinator
