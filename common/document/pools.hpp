// Broker pools: which pool a broker is in, and how pools are read, written, checked and compared.
#pragma once

#include <json/forwards.h>

#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.hpp"
#include "common/document/document.hpp"

namespace ballast::document {

inline constexpr const char* kPoolsKey = "kafka.pools";

// Both return null for the default pool.
const BrokerPool* pool_of(const Kafka& kafka, int broker);
const BrokerPool* find_pool(const BrokerPools& pools, std::string_view name);

const std::vector<std::string>& storage_dirs_of(const Kafka& kafka, int broker);
// Returns the settings with the heap of the broker's pool.
Kafka with_pool_heap(Kafka kafka, int broker);
// The name of the broker's pool if that sets its own heap, and otherwise empty.
std::string heap_pool_of(const Kafka& kafka, int broker);
// The name of the broker's pod.
std::string broker_pod(const std::string& cluster, const Kafka& kafka, int broker);

int broker_count(const BrokerPools& pools);
// Only these are stored and compared. They are sorted by their IDs.
BrokerPools pools_with_brokers(BrokerPools pools);
// Returns `pools` with the heaps that the pools of the same names have in `settings`.
BrokerPools with_heaps_of(const BrokerPools& settings, BrokerPools pools);
// Has the brokers of both, as the cluster does while replicas move from one pool to another.
BrokerPools merged_pools(BrokerPools before, const BrokerPools& after);

Json::Value to_json_value(const BrokerPools& pools);
// Reads YAML or JSON. Errors: invalid.
Result<BrokerPools> parse_pools(std::string_view text);

// "kafka.pools" stands for the brokers and their directories, and each heap has a key of its own.
std::vector<Change> pool_changes(const BrokerPools& from, const BrokerPools& to);
// False only for the key of a pool that this broker is not in.
bool applies_to_broker(std::string_view key, const Kafka& kafka, int broker);

// Why the pools of a running cluster cannot become `to`. It is empty if they can.
std::string why_pools_cannot_change(const Kafka& from, const Kafka& to);

}  // namespace ballast::document
