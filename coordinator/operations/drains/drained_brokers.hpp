// Which brokers are drained. Pure.
#pragma once

#include <map>
#include <set>
#include "coordinator/model/disk_use.hpp"
#include "coordinator/operations/drains/drain_record.hpp"
#include "coordinator/operations/journal/operation_book.hpp"

namespace ballast::coordinator {

// Whether it is a drain that has not ended, or that may still have to restore a replica order.
bool is_open_drain(const Operation& operation);
// Whether it is a drain whose end nobody has requested.
bool keeps_drained(const Operation& operation);
bool is_maintenance_drain(const Operation& operation);
// Resuming ends a complete drain, and only a cancel ends any other.
OperationEvent event_that_ends(const Operation& drain);
std::set<std::int32_t> drained_brokers(const OperationBook& book);
std::vector<Notice> drain_notices(const OperationBook& book);

RollPlan plan_drain(const ClusterView& view, const RollOptions& options);
// Kafka refuses every replica list with a cordoned broker, even if only the order changes.
std::vector<Blocker> cordons_against_drain(const ClusterView& view,
                                           const std::map<std::int32_t, DiskUse>& disks,
                                           const std::vector<std::string>& names);

// Rotates the replicas until the first one is not drained, unless all are.
std::vector<std::int32_t> avoiding_drained(std::vector<std::int32_t> replicas,
                                           const std::set<std::int32_t>& drained);
// A rebalance is planned on this view, so that the cluster is balanced once the drains have ended.
ClusterView with_original_orders(ClusterView view, const OperationBook& book);

}  // namespace ballast::coordinator
