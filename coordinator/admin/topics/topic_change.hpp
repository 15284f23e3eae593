// What `topic alter` would do to a topic.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "common/base/result.hpp"
#include "coordinator/admin/topics/topic_client.hpp"

namespace ballast {

struct TopicAlterOptions {
    std::optional<int> partitions;
    std::map<std::string, std::string> config;
    std::vector<std::string> unset;
};

using guard::TopicChange;

// What is so already is left out. Errors: invalid (fewer partitions).
Result<TopicChange> plan_change(const TopicDescription& topic, const TopicAlterOptions& options);

// One line for each change, such as "partitions: 3 -> 6".
std::vector<std::string> describe_topic_change(const TopicChange& change);

bool is_tiered(const TopicDescription& topic);

std::vector<guard::LaggingPartition> lagging_partitions(const kafka::Topic& topic);

}  // namespace ballast
