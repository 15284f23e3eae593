// Topics as the HTTP API returns them. Pure.
#pragma once

#include <json/value.h>

#include <string>

#include "coordinator/admin/topics/partition_logs.hpp"
#include "coordinator/admin/topics/topic_change.hpp"
#include "coordinator/admin/topics/topic_client.hpp"

namespace ballast {

// Selects what has any of these problems, or everything if none is set.
struct PartitionFilter {
    bool under_replicated = false;
    bool at_min_isr = false;
    bool unavailable = false;

    bool any() const { return under_replicated || at_min_isr || unavailable; }
};

Json::Value topic_summary_json(const kafka::Topic& topic,
                               const kafka::ReplicationFactors& targets = {});
Json::Value topic_json(const TopicDescription& description, const PartitionFilter& filter,
                       const kafka::ReplicationFactors& targets = {},
                       const PartitionLogs& logs = {});
// Describes a setting of a topic or a broker, without secrets.
Json::Value config_entry_json(const kafka::ConfigEntry& entry);
Json::Value topic_change_json(const std::string& topic, const TopicChange& change, bool done);

// The member `config` of a request, in Kafka's units. Errors: invalid.
Result<std::map<std::string, std::string>> requested_config(const Json::Value& body);

}  // namespace ballast
