#include "coordinator/plan/health/trouble.hpp"

#include <bit>

namespace ballast::coordinator {

Troubles troubles_of(const PartitionView& partition, const MinIsr& min_isr,
                     const BrokerSet& registered) {
    Troubles troubles;
    if (partition.is_canary) {
        return troubles;
    }
    const auto set = [&](Trouble trouble, bool value = true) {
        troubles.set(static_cast<std::size_t>(trouble), value);
    };
    set(Trouble::offline,
        partition.leader < 0 ||
            !registered[partition.replicas[static_cast<std::size_t>(partition.leader)]]);
    set(Trouble::reassigning, (partition.adding | partition.removing) != 0);
    // As Kafka's own gauge: replicas that a reassignment adds do not count.
    const auto settled = settled_replicas(partition);
    set(Trouble::under_replicated, std::popcount(partition.isr & ~partition.adding) < settled);
    // What holds now, and what would with another leader.
    const auto most = min_isr.most(partition);
    const auto now = has(troubles, Trouble::offline)
                         ? most
                         : min_isr.under(partition, static_cast<std::size_t>(partition.leader));
    if (!now || !most) {
        set(Trouble::min_isr_unknown);
        return troubles;
    }
    set(Trouble::under_min_isr,
        spare_of(partition, *now, registered).slack() < 0 || min_isr.exceeds_replicas(partition));
    if (never_spares(partition, *most)) {
        set(settled == 1 ? Trouble::rf_one : Trouble::rf_at_min_isr);
    } else {
        set(Trouble::at_min_isr, !has(troubles, Trouble::under_min_isr) &&
                                     spare_of(partition, *most, registered).slack() <= 0);
    }
    return troubles;
}

}  // namespace ballast::coordinator
