// Reads the offsets and sizes of a topic's partitions from their leaders. All calls block, and the
// brokers must have negotiated their versions.
#pragma once

#include <map>

#include "coordinator/admin/asked_brokers.hpp"
#include "coordinator/admin/topics/record_ages.hpp"

namespace ballast {

struct PartitionLog {
    std::int32_t leader = -1;
    std::string problem = {};  // If this is set, the offsets are unknown.
    std::int64_t start = 0;
    std::int64_t end = 0;
    std::int64_t at_time = 0;  // No earlier record has a timestamp from the given time on.
    std::optional<std::int64_t> bytes = {};  // This is the size on the leader's disk.
};
using PartitionLogs = std::map<std::int32_t, PartitionLog>;

// Removes the other partitions. A negative number keeps all. Errors: not_found.
Result<void> select_partition(kafka::Topic& topic, std::int64_t partition);

// `timestamp` is in milliseconds since 1970. If it is negative, `at_time` is not read.
PartitionLogs read_partition_logs(AskedBrokers& brokers, const kafka::Topic& topic,
                                  std::int64_t timestamp = -1);
void add_log_sizes(AskedBrokers& brokers, const std::string& topic, PartitionLogs& logs);
// What the topic has in tiered storage. Only a gauge of each leader tells, from about 30 seconds
// after its election on. Without that of every leader, it is not known.
std::optional<std::int64_t> read_remote_bytes(AskedBrokers& brokers, const std::string& topic,
                                              const PartitionLogs& logs);

Result<kafka::FetchResponse> fetch_from(AskedBrokers& brokers, std::int32_t leader,
                                        const std::string& topic, std::int32_t partition,
                                        std::int64_t offset, kafka::FetchOptions options);
// Checks the ranges on their leaders.
std::vector<AgeVerdict> check_record_ages(AskedBrokers& brokers,
                                          const std::vector<OldRecords>& ranges,
                                          const AgeOptions& options);

}  // namespace ballast
