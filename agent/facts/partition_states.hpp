// What ZooKeeper keeps of brokers, topics and partitions, read from the JSON of their znodes. Pure.
// Source: kafka.zk.{BrokerIdZNode,TopicZNode,TopicPartitionStateZNode,ClusterIdZNode}, 2.x to 3.9.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.hpp"
#include "common/zookeeper/messages.hpp"

namespace ballast::agent {

// The "id" of /cluster/id. Errors of all: invalid.
Result<std::string> parse_cluster_id(std::string_view json);
// Where the broker of /brokers/ids/ID says that it listens: "CLIENTS://127.10.2.1:9092", never
// none.
Result<std::vector<std::string>> parse_endpoints(std::string_view json);
// That of a listener, or else the first of them, without the listener's name.
Result<std::string> parse_endpoint(std::string_view json, std::string_view listener = "");
// The partitions of /brokers/topics/TOPIC that have this broker among their replicas.
Result<std::vector<int>> parse_partitions_of(std::string_view json, int broker);
// The ISR of /brokers/topics/TOPIC/partitions/PARTITION/state: Kafka never writes an empty one.
Result<std::vector<int>> parse_isr(std::string_view json);
// Whether a state that is not there never was: nothing was ever deleted below the nearest of the
// znodes above it that exists. `above` begins with the partition's own.
bool was_never_written(std::span<const std::optional<zookeeper::Znode>> above);

}  // namespace ballast::agent
