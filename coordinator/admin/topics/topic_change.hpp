// What `topic alter` would do to a topic, and what that may cost.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "common/base/result.hpp"
#include "common/kafka/incremental_alter_configs.hpp"
#include "coordinator/admin/topics/topic_client.hpp"

namespace ballast {

struct TopicAlterOptions {
    std::optional<int> partitions;
    std::map<std::string, std::string> config;
    std::vector<std::string> unset;
};

struct SettingChange {
    std::string name;
    std::string from;               // in force now
    std::optional<std::string> to;  // none: the topic's own value goes, and the brokers' counts
};

struct TopicChange {
    std::int32_t partitions_from = 0;
    std::int32_t partitions_to = 0;  // the same: they stay
    std::vector<SettingChange> settings;
    std::vector<std::string> losses;    // of records: they need a yes
    std::vector<std::string> warnings;  // what else cannot be undone

    bool adds_partitions() const { return partitions_to != partitions_from; }
    bool is_empty() const { return !adds_partitions() && settings.empty(); }
};

// What is so already is left out. Errors: invalid (fewer partitions).
Result<TopicChange> plan_change(const TopicDescription& topic, const TopicAlterOptions& options);

std::vector<kafka::ConfigChange> to_request(const std::vector<SettingChange>& settings);

// With `only_check` nothing is changed. Errors: as TopicClient::configure() and add_partitions().
Result<void> alter_topic(TopicClient& client, const std::string& topic, const TopicChange& change,
                         bool only_check);

// One line for each change, such as "partitions: 3 -> 6".
std::vector<std::string> describe_topic_change(const TopicChange& change);

}  // namespace ballast
