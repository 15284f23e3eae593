// Reads from Kafka what the previews of changes to a topic need: defaults, sizes and readers. All
// calls block. What cannot be read is named as unknown.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "coordinator/admin/admin_cluster.hpp"
#include "coordinator/admin/topics/partition_logs.hpp"
#include "coordinator/admin/topics/topic_client.hpp"
#include "coordinator/preview/preview.hpp"

namespace ballast {

std::optional<std::int64_t> read_broker_number(AskedBrokers& brokers, std::int32_t id,
                                               const std::string& key);

struct TopicReaders {
    // Each group that reads the topic, with the deleted records that it has not read.
    std::map<std::string, std::int64_t> unread;
    std::string gap = {};  // Why groups may be missing.
};
TopicReaders find_readers(const AdminCluster& cluster, const guard::Truncation& change,
                          const PartitionLogs& logs);

Preview creation_preview(AskedBrokers& brokers, const guard::TopicCreation& topic);
Preview deletion_preview(const AdminCluster& cluster, AskedBrokers& brokers,
                         const TopicDescription& topic);

// Adds the effects, each loss with its amount, and the groups that have not read those records.
void add_effects_with_amounts(const AdminCluster& cluster, const TopicDescription& topic,
                              const guard::TopicChange& change, guard::Effects effects,
                              Preview& preview);

// Gives the settings that the change removes the value that then applies, if a broker reports it.
void add_broker_defaults(const AdminCluster& cluster, guard::TopicChange& change);

// These say how much of the logs a deletion, or a new value of a setting, can affect. Pure.
std::string describe_contents(const TopicDescription& topic, const PartitionLogs& logs);
// `logs` has the offsets of the time at which the new retention.ms would end now.
std::string describe_exposure(const TopicDescription& topic, const guard::Effect& effect,
                              const PartitionLogs& logs);

}  // namespace ballast
