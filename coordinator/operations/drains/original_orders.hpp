// The original replica orders in the open drains, by partition. A partition has several while a
// rebalance replaces its replicas, and the one that is a rotation of the actual order applies.
// Pure.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>
#include "coordinator/operations/drains/drain_record.hpp"

namespace ballast::coordinator {

class OriginalOrders {
  public:
    // It changes the drains, which must outlive it.
    explicit OriginalOrders(std::vector<Drain>& drains);

    struct Entry {
        Drain* drain = nullptr;
        std::size_t index = 0;

        PartitionMove& move() const { return drain->orders[index]; }
    };
    // Returns the entries of the partition whose order is a rotation of `order.from`.
    std::vector<Entry> find(const PartitionMove& order) const;
    // Returns the drain that keeps the broker drained, or null.
    Drain* drain_of(std::int32_t broker) const;
    // Makes sure that the drain has this order. Returns false if there is no room for it.
    bool record(Drain& drain, PartitionMove order);
    // The orders that a rebalance has planned become the original ones.
    void follow(const Moves& moves);

  private:
    std::multimap<std::pair<std::string, std::int32_t>, Entry> entries_;
    std::map<std::int32_t, Drain*> drains_;
    std::set<std::pair<const Drain*, std::string>> topics_;
    std::size_t bytes_ = 0;

    void index(Entry entry);
};

}  // namespace ballast::coordinator
