#include "coordinator/operations/drains/original_orders.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <algorithm>
#include "common/kafka/canary_topic_name.hpp"
#include "coordinator/operations/drains/drained_brokers.hpp"
#include "coordinator/operations/leaders/replica_orders.hpp"

namespace ballast::coordinator {

OriginalOrders::OriginalOrders(std::vector<Drain>& drains) {
    for (auto& drain : drains) {
        for (std::size_t i = 0; i < drain.orders.size(); ++i) {
            index({.drain = &drain, .index = i});
        }
        if (drain.keeps_drained()) {
            for (const auto& [id, name] : drain.brokers) {
                drains_.emplace(id, &drain);
            }
        }
    }
}

void OriginalOrders::index(Entry entry) {
    constexpr std::size_t kAroundText = 12;
    const auto& move = entry.move();
    entries_.emplace(std::pair(move.topic, move.partition), entry);
    bytes_ += kAroundText + 2 * fmt::formatted_size("{}", fmt::join(move.from, ","));
    if (topics_.emplace(entry.drain, move.topic).second) {
        bytes_ += kAroundText + move.topic.size();
    }
}

std::vector<OriginalOrders::Entry> OriginalOrders::find(const PartitionMove& order) const {
    std::vector<Entry> found;
    for (auto [at, end] = entries_.equal_range({order.topic, order.partition}); at != end; ++at) {
        if (rotation_between(order.from, at->second.move().from)) {
            found.push_back(at->second);
        }
    }
    return found;
}

Drain* OriginalOrders::drain_of(std::int32_t broker) const {
    const auto found = drains_.find(broker);
    return found == drains_.end() ? nullptr : found->second;
}

bool OriginalOrders::record(Drain& drain, PartitionMove order) {
    // In Kubernetes, all drains and the largest rebalance share one ConfigMap of 1 MiB.
    constexpr std::size_t kMostOrderBytes = std::size_t{330} << 10U;
    if (std::ranges::count(find(order), &drain, &Entry::drain) > 0) {
        return true;
    }
    if (bytes_ >= kMostOrderBytes) {
        return false;
    }
    order.to = avoiding_drained(order.from, {order.from.front()});  // The format requires it.
    drain.orders.push_back(std::move(order));
    ++drain.revision;
    index({.drain = &drain, .index = drain.orders.size() - 1});
    return true;
}

void OriginalOrders::follow(const Moves& moves) {
    for (const auto& move : *moves.all) {
        const PartitionMove planned{.topic = move.topic,
                                    .partition = move.partition,
                                    .from = moves.back ? move.from : move.to};
        if (planned.from.size() < 2 || move.topic == kafka::kCanaryTopic) {
            continue;
        }
        for (const auto& entry : find(planned)) {
            if (std::exchange(entry.move().from, planned.from) != planned.from) {
                ++entry.drain->revision;
            }
        }
        if (auto* const drain = drain_of(planned.from.front())) {
            record(*drain, planned);
        }
    }
}

}  // namespace ballast::coordinator
