// Restores the replica orders that a handover has changed. Pure.
#pragma once

#include <vector>
#include "coordinator/operations/advance.hpp"

namespace ballast::coordinator {

std::vector<std::int32_t> replica_ids(const PartitionTable& table, std::size_t place);

// The number of the operation's partitions that have the changed order in this snapshot.
std::size_t count_changed_orders(const Handover& handover, const PartitionTable& table);

// Orders the restores that are due, and removes from the operation what needs none any more. Call
// it in every state of the operation, also after its end. It leaves drained brokers as they are.
void restore_replica_orders(Operation& operation, ReorderWatch& watch, const Situation& now,
                            std::vector<Order>& orders);

}  // namespace ballast::coordinator
