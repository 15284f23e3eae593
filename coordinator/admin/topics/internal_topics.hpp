// Protects the topics in which Kafka and Ballast keep their own state. Pure.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "common/base/result.hpp"
#include "common/kafka/metadata.hpp"
#include "coordinator/admin/topics/refusals.hpp"
#include "coordinator/guard/changes.hpp"

namespace ballast {

// Returns what deleting (Deed::remove) or repartitioning (Deed::alter) the topic does to the
// cluster, or an empty string for an ordinary topic.
std::string internal_topic_harm(const kafka::Topic& topic, Deed deed);

// Errors: refused (code INTERNAL_TOPIC), with the harm and the flag that accepts it.
Result<void> check_not_internal(const kafka::Topic& topic, Deed deed);

struct InternalTopicHarm {
    std::string action;  // "add partitions to it"
    std::string result;
};
// Returns what the change does to the state in an internal topic, if anything. `policy` is the
// topic's present cleanup.policy.
std::optional<InternalTopicHarm> harm_of_change(const kafka::Topic& topic, std::string_view policy,
                                                const guard::TopicChange& change);
// The same for a retention limit with which the topic is created.
std::optional<InternalTopicHarm> harm_of_creation(const guard::TopicCreation& topic);
// For a new topic that is neither compacted nor has a retention of its own.
std::optional<InternalTopicHarm> harm_of_default_retention(const guard::TopicCreation& topic);
// The same error as that of check_not_internal().
Error internal_topic_refusal(const std::string& topic, const InternalTopicHarm& harm);

}  // namespace ballast
