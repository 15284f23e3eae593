// Topics as the HTTP API returns them. Pure.
#pragma once

#include <json/value.h>

#include <string>

#include "coordinator/admin/topics/partition_logs.hpp"
#include "coordinator/admin/topics/topic_change.hpp"
#include "coordinator/admin/topics/topic_client.hpp"
#include "coordinator/contract/messages.hpp"

namespace ballast {

// Selects what has any of these problems, or everything if none is set.
struct PartitionFilter {
    bool under_replicated = false;
    bool at_min_isr = false;
    bool unavailable = false;

    bool any() const { return under_replicated || at_min_isr || unavailable; }
};

api::TopicDescription topic_message(const TopicDescription& description,
                                    const PartitionFilter& filter,
                                    const kafka::ReplicationFactors& targets = {},
                                    const PartitionLogs& logs = {});
// Describes a setting of a topic or a broker, without secrets.
api::BrokerSetting config_entry_message(const kafka::ConfigEntry& entry);
std::vector<api::SettingAlteration> setting_messages(
    const std::vector<guard::SettingChange>& settings);

// The member `config` of a request, in Kafka's units. Errors: invalid.
Result<api::TextMap> requested_config(api::TextMap config);

}  // namespace ballast
