// The topic that canaries write to (kafka::kCanaryTopic): one partition for each broker, led by it
// when all is well.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <chrono>
#include <cstdint>
#include <vector>

#include "agent/relay/broker_login.hpp"
#include "common/base/result.hpp"
#include "common/kafka/metadata.hpp"

namespace ballast::agent {

using Replicas = std::vector<std::int32_t>;  // the preferred leader first

// The partitions that the topic lacks: one for each broker that is no partition's preferred leader,
// in the order of their ids, with its other replicas in other racks as far as there are some. Pure.
std::vector<Replicas> missing_partitions(std::vector<kafka::Broker> brokers,
                                         std::size_t replication_factor, const kafka::Topic& topic);

// The partition whose preferred leader this broker is; -1: none. Pure.
std::int32_t partition_led_by(std::int32_t broker, const kafka::Topic& topic);

// Makes the topic, or what it lacks, with the cluster's default replication factor and minimum ISR
// and a retention of 1 h. Done also where somebody else was faster. Errors: as log_in(), and
// refused: with ZooKeeper only the controller does it (NOT_CONTROLLER).
// The topic of a cluster's only broker has one replica. Kafka cannot extend it with more, so it is
// deleted once there is another broker, and the next call creates it.
boost::asio::awaitable<Result<void>> make_canary_topic(BrokerLogin login, std::int32_t broker,
                                                       std::chrono::milliseconds limit,
                                                       bool is_only_broker = false);

}  // namespace ballast::agent
