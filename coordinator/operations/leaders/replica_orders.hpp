// Restores the replica orders that a handover has changed. Pure.
#pragma once

#include <optional>
#include <unordered_map>
#include <vector>
#include "coordinator/operations/leaders/leader_state.hpp"
#include "coordinator/operations/step.hpp"

namespace ballast::coordinator {

// A request without an answer can still reach the controller for this long.
constexpr std::chrono::seconds kLateReorder{60};
constexpr std::size_t kRestoredAtOnce = 500;

// Finds the partitions of moves in a table, which must outlive it.
class ReorderedPartitions {
  public:
    explicit ReorderedPartitions(const PartitionTable& table);

    // Empty if the partition was deleted.
    std::optional<std::size_t> place_of(const PartitionMove& move) const;
    // Also empty if it is being reassigned. An old list would then move data.
    std::optional<std::size_t> find(const PartitionMove& move) const;

  private:
    const PartitionTable& table_;
    std::unordered_map<std::string_view, const TopicEntry*> topics_;
};

// Each agent finds its canary partition by the order of the replicas, so that order never changes.
bool is_canary(const PartitionTable& table, std::size_t place);

std::vector<std::int32_t> replica_ids(const PartitionTable& table, std::size_t place);

// Returns the position in `from` at which `to` begins, if it is a rotation. Ballast only rotates
// replicas to move leaders, so any other order is somebody else's.
std::optional<std::size_t> rotation_between(std::vector<std::int32_t> from,
                                            const std::vector<std::int32_t>& to);

// Returns the restores that are due, and removes from the operation what needs none any more. Call
// it in every state of the operation, also after its end. It is not for drains.
std::optional<ReorderOrder> restore_replica_orders(Operation& operation, ReorderWatch& watch,
                                                   const Situation& now);

// Removes the restores of partitions that the worker reassigns. It may be null.
void leave_to_rebalance(std::vector<ReorderOrder>& orders, const Operation* worker);

}  // namespace ballast::coordinator
