#include "coordinator/operations/replica_orders.hpp"

#include <algorithm>
#include <unordered_map>
#include "coordinator/plan/ensemble.hpp"
#include "coordinator/plan/evidence.hpp"

namespace ballast::coordinator {
namespace {

// A request without an answer can still reach the controller for this long.
constexpr std::chrono::seconds kLateReorder{60};
constexpr std::chrono::seconds kRestoreAgain{1};
constexpr std::size_t kRestoredAtOnce = 500;

class ReorderedPartitions {
  public:
    explicit ReorderedPartitions(const PartitionTable& table) : table_(table) {
        for (const auto& topic : table.topics()) {
            topics_[topic.name] = &topic;
        }
    }

    // Empty if the partition was deleted or is being reassigned. An old list would then move data.
    std::optional<std::size_t> find(const PartitionMove& move) const {
        const auto topic = topics_.find(move.topic);
        const auto number = static_cast<std::uint32_t>(move.partition);
        if (topic == topics_.end() || number >= topic->second->count) {
            return std::nullopt;
        }
        const std::size_t place = topic->second->first + number;
        const auto partition = table_.at(place);
        return (partition.adding | partition.removing) == 0 ? std::optional(place) : std::nullopt;
    }

  private:
    const PartitionTable& table_;
    std::unordered_map<std::string_view, const TopicEntry*> topics_;
};

// Otherwise Kafka's own leader balancer would end the drain within five minutes.
bool keeps_changed_orders(const Operation& operation) {
    using enum OperationState;
    return operation.work.kind == OperationKind::drain &&
           (operation.state == running ? !operation.handover.is_drained
                                       : operation.state == pausing || operation.state == paused);
}

}  // namespace

std::vector<std::int32_t> replica_ids(const PartitionTable& table, std::size_t place) {
    std::vector<std::int32_t> ids;
    for (const auto broker : table.replicas(place)) {
        ids.push_back(table.brokers()[broker]);
    }
    return ids;
}

std::size_t count_changed_orders(const Handover& handover, const PartitionTable& table) {
    const ReorderedPartitions partitions(table);
    return static_cast<std::size_t>(
        std::ranges::count_if(handover.reordered, [&](const PartitionMove& move) {
            const auto place = partitions.find(move);
            return place && replica_ids(table, *place) == move.to;
        }));
}

void restore_replica_orders(Operation& operation, ReorderWatch& watch, const Situation& now,
                            std::vector<Order>& orders) {
    auto& reordered = operation.handover.reordered;
    const auto& kafka = now.view.kafka;
    const auto* const controller = way_to_controller(now.view);
    if (reordered.empty() || keeps_changed_orders(operation) || controller == nullptr ||
        !missing_facts(now.view).empty() || *kafka.taken <= watch.restored) {
        return;
    }
    watch.since = watch.since.value_or(now.now);
    const bool may_still_change = *kafka.taken - *watch.since < kLateReorder;
    const bool retries = now.now - watch.restored >= kRestoreAgain;
    const auto& table = kafka.partitions;
    const ReorderedPartitions partitions(table);
    Order order{.kind = OrderKind::reorder, .node = controller->name};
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
    if (!order.moves.empty()) {
        watch.restored = now.now;
        orders.push_back(std::move(order));
    }
}

}  // namespace ballast::coordinator
