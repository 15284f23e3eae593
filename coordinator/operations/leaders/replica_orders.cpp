#include "coordinator/operations/leaders/replica_orders.hpp"

#include <algorithm>
#include "common/base/collect.hpp"
#include "coordinator/plan/ensemble.hpp"
#include "coordinator/plan/evidence.hpp"

namespace ballast::coordinator {
namespace {

constexpr std::chrono::seconds kRestoreAgain{1};

}  // namespace

ReorderedPartitions::ReorderedPartitions(const PartitionTable& table) : table_(table) {
    for (const auto& topic : table.topics()) {
        topics_[topic.name] = &topic;
    }
}

std::optional<std::size_t> ReorderedPartitions::place_of(const PartitionMove& move) const {
    const auto topic = topics_.find(move.topic);
    const auto number = static_cast<std::uint32_t>(move.partition);
    if (topic == topics_.end() || number >= topic->second->count) {
        return std::nullopt;
    }
    return topic->second->first + number;
}

std::optional<std::size_t> ReorderedPartitions::find(const PartitionMove& move) const {
    const auto place = place_of(move);
    return place && (table_.at(*place).adding | table_.at(*place).removing) == 0 ? place
                                                                                 : std::nullopt;
}

bool is_canary(const PartitionTable& table, std::size_t place) {
    return table.at(place).is_canary;
}

std::vector<std::int32_t> replica_ids(const PartitionTable& table, std::size_t place) {
    return to_vector(table.replicas(place),
                     [&](const auto broker) { return table.brokers()[broker]; });
}

std::optional<std::size_t> rotation_between(std::vector<std::int32_t> from,
                                            const std::vector<std::int32_t>& to) {
    const auto first = to.empty() ? from.end() : std::ranges::find(from, to.front());
    const auto steps = static_cast<std::size_t>(first - from.begin());
    std::ranges::rotate(from, first);
    return from == to ? std::optional(steps) : std::nullopt;
}

std::optional<ReorderOrder> restore_replica_orders(Operation& operation, ReorderWatch& watch,
                                                   const Situation& now) {
    auto& reordered = operation.handover.reordered;
    const auto& kafka = now.view.kafka;
    const auto* const controller = way_to_controller(now.view);
    if (reordered.empty() || controller == nullptr || !missing_facts(now.view).empty() ||
        *kafka.taken <= watch.restored) {
        return std::nullopt;
    }
    watch.since = watch.since.value_or(now.now);
    const bool may_still_change = *kafka.taken - *watch.since < kLateReorder;
    const bool retries = now.now - watch.restored >= kRestoreAgain;
    const auto& table = kafka.partitions;
    const ReorderedPartitions partitions(table);
    ReorderOrder order{.node = controller->name};
    std::erase_if(reordered, [&](const PartitionMove& move) {
        const auto place = partitions.find(move);
        if (!place) {
            return !may_still_change;
        }
        const auto name = table.name(*place);
        if (replica_ids(table, *place) == move.to) {
            if (order.moves.size() < kRestoredAtOnce &&
                (watch.seen.insert(name).second || retries)) {
                order.moves.push_back({.topic = move.topic,
                                       .partition = move.partition,
                                       .from = move.to,
                                       .to = move.from});
            }
            return false;
        }
        // The original order with the original leader could be a lagging broker's metadata.
        const bool is_restored =
            !may_still_change || (watch.seen.contains(name) && table.at(*place).leader > 0);
        if (is_restored) {
            watch.seen.erase(name);
        }
        return is_restored;
    });
    if (order.moves.empty()) {
        return std::nullopt;
    }
    watch.restored = now.now;
    return order;
}

void leave_to_rebalance(std::vector<ReorderOrder>& orders, const Operation* worker) {
    if (orders.empty() || worker == nullptr || !worker->moves.all) {
        return;
    }
    std::set<std::pair<std::string_view, std::int32_t>> planned;
    for (const auto& move : *worker->moves.all) {
        planned.emplace(move.topic, move.partition);
    }
    for (auto& order : orders) {
        std::erase_if(order.moves, [&](const PartitionMove& move) {
            return planned.contains({move.topic, move.partition});
        });
    }
    std::erase_if(orders, [](const ReorderOrder& order) { return order.moves.empty(); });
}

}  // namespace ballast::coordinator
