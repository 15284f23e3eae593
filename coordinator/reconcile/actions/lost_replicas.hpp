// What a cluster loses with the disks of one broker. Pure.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "common/base/result.hpp"
#include "common/kafka/metadata.hpp"
#include "common/kafka/missing_replicas.hpp"
#include "common/kafka/topic_partitions.hpp"

namespace ballast {

struct Survivors {
    kafka::EligibleLeaders eligible;
    std::set<std::string> logs;        // that the broker still has, on its other disks
    std::set<std::int32_t> also_lost;  // brokers whose offline replicas will not come back
};

// Partitions whose last in-sync replica was on that broker; the others are whole without it.
struct LostReplicas {
    // All other replicas are online, and may lack the last records: one of them can lead.
    std::vector<kafka::TopicPartitions> behind;
    // Nobody else has them.
    std::vector<std::string> alone;
    // Some replica is offline. It may be the newest, and would be truncated after an election.
    std::vector<std::string> away;
    std::vector<std::int32_t> away_brokers;  // ascending

    bool empty() const { return behind.empty() && alone.empty() && away.empty(); }
};

// The IDs of `kafka-7` or `7`. A broker that is no longer a node can still have replicas in Kafka's
// metadata. Errors: invalid.
Result<std::set<std::int32_t>> lost_broker_ids(const std::vector<std::string>& names);

LostReplicas find_lost_replicas(const kafka::Metadata& metadata, std::int32_t broker,
                                const Survivors& survivors = {});

// The names of `behind` and `alone`, sorted.
std::vector<std::string> partitions_losing_records(const LostReplicas& lost);

// The accepted partitions that have no leader although the replaced broker is back, and whose
// other replicas, if any, are lost too.
std::vector<kafka::TopicPartitions> find_abandoned_partitions(
    const kafka::Metadata& metadata, std::int32_t broker, const std::set<std::int32_t>& also_lost,
    const std::set<std::string>& accepted);

// A line for each of the first partitions of each kind.
std::string lost_replicas_page(const LostReplicas& lost);

}  // namespace ballast
