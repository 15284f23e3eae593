// Kafka's rules for the names of topics and classes.
#pragma once

#include <string_view>

#include "common/base/alphanumeric.hpp"

namespace ballast {

// Kafka, org.apache.kafka.common.internals.Topic: at most 249 of [a-zA-Z0-9._-], not "." or "..".
inline bool is_topic_name(std::string_view text) {
    constexpr std::size_t kMaxTopicName = 249;
    return !text.empty() && text.size() <= kMaxTopicName && text != "." && text != ".." &&
           is_alphanumeric_or(text, "._-");
}

// Returns false for a class that comes from a plugin.
inline bool is_class_of_kafka(std::string_view name) {
    return name.starts_with("org.apache.kafka.") || name.starts_with("kafka.");
}

}  // namespace ballast
