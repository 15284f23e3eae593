// Why a broker does not copy a replica. No Kafka API tells that, but the broker's log does. Pure.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "common/kafka/topic_partitions.hpp"
#include "coordinator/plan/finding.hpp"

namespace ballast::coordinator {

// Matches the entries of the threads that copy replicas, from a leader or from another directory.
inline constexpr const char* kFetcherEntries = "Replica(Fetcher|AlterLogDirsThread)";

// `entries` are JSON lines of GET /v1/logs, oldest first. Gives REPLICA_FAILED with the newest
// error about any of `copying`; empty: there is none. Lines that cannot be read are skipped.
std::optional<Blocker> find_replica_failure(std::int32_t broker, std::string_view entries,
                                            const std::vector<kafka::TopicPartitions>& copying);

}  // namespace ballast::coordinator
