// Replicas on their way from broker to broker, asked of and told to Kafka by way of a broker's
// agent.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "common/agent_api/agent.hpp"
#include "common/kafka/alter_partition_reassignments.hpp"
#include "common/kafka/alter_replica_log_dirs.hpp"
#include "common/kafka/topic_partitions.hpp"
#include "coordinator/model/disk_use.hpp"
#include "coordinator/plan/placement/topic_limit.hpp"

namespace ballast::coordinator {

// None named: all topics. Errors of all: those of a relay.
boost::asio::awaitable<Result<DiskUse>> read_disk_use(
    agent_api::Agent& agent, std::optional<std::vector<kafka::TopicPartitions>> topics,
    std::chrono::milliseconds limit);

// Of the controller alone. Errors also: refused, with the first partition's words.
boost::asio::awaitable<Result<void>> move_replicas(agent_api::Agent& agent,
                                                   kafka::AlterPartitionReassignments request,
                                                   std::chrono::milliseconds limit);

// The same for partitions of the canary's topic, which first gets this min ISR, if there is one.
boost::asio::awaitable<Result<void>> move_canary(
    agent_api::Agent& agent, std::vector<kafka::AlterPartitionReassignments::Partition> moves,
    std::optional<std::size_t> min_isr, std::chrono::milliseconds limit);

// Of the broker whose directories these are. Errors likewise.
boost::asio::awaitable<Result<void>> move_on_disks(agent_api::Agent& agent,
                                                   std::vector<kafka::LogDirMoves> request,
                                                   std::chrono::milliseconds limit);

// Of this broker, in bytes a second for all replicas that count as moving; 0: none any more.
boost::asio::awaitable<Result<void>> limit_moves(agent_api::Agent& agent, std::int32_t broker,
                                                 std::int64_t rate,
                                                 std::chrono::milliseconds limit);
// Likewise, for all that it copies between its directories.
boost::asio::awaitable<Result<void>> limit_moves_on_disks(agent_api::Agent& agent,
                                                          std::int32_t broker, std::int64_t rate,
                                                          std::chrono::milliseconds limit);
// That setting is one of these limits.
bool is_move_limit(std::string_view setting, bool on_disks);
// Those that count from now on; without replicas: none. A topic that is gone is no error.
boost::asio::awaitable<Result<void>> count_moves(agent_api::Agent& agent,
                                                 const std::vector<TopicLimit>& topics,
                                                 std::chrono::milliseconds limit);

// The broker's last errors that match the pattern, as JSON lines.
boost::asio::awaitable<Result<std::string>> read_logged_errors(agent_api::Agent& agent,
                                                               const std::string& pattern,
                                                               std::chrono::seconds since,
                                                               std::chrono::milliseconds limit);

}  // namespace ballast::coordinator
