// What a node that was restarted still lacks to be back where it was. Pure.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "coordinator/model/cluster_view.hpp"
#include "coordinator/plan/finding.hpp"

namespace ballast::coordinator {

// Partitions in which this broker is out of sync. Replicas that a reassignment adds or removes do
// not count: they catch up, or go, for reasons of their own.
NamedPartitions catching_up(const PartitionTable& table, std::int32_t broker,
                            bool with_canary = false);

// Places of partitions that this broker should lead, could lead, and does not. One that had too few
// in-sync replicas by its own min.insync.replicas is better led by another broker.
std::vector<std::size_t> led_by_others(const KafkaView& kafka, std::int32_t broker);

// Whether it leads all partitions whose preferred leader it is, as far as they have a leader.
bool leads_what_it_should(const PartitionTable& table, std::int32_t broker);

// The broker whose canary has a record that waits longest; null: no canary runs.
const NodeView* find_longest_wait(const ClusterView& view);

// While a canary's record has waited so long, nothing more is done to clients.
std::optional<Blocker> clients_waiting(const ClusterView& view, std::chrono::milliseconds limit);

// Somebody who has not answered the last question, and did so until just now: within seconds it
// answers again, or counts as down.
std::optional<Blocker> just_gone_silent(const ClusterView& view);

// Until every ZooKeeper server serves and follows the leader closely.
std::vector<Blocker> ensemble_gaps(const ClusterView& view);

// By their agents, and for brokers also by Kafka.
bool all_serve(const ClusterView& view, const std::vector<std::string>& names);

}  // namespace ballast::coordinator
