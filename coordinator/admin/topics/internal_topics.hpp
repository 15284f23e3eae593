// Protects the topics in which Kafka and Ballast keep their own state. Pure.
#pragma once

#include <string>
#include <string_view>

#include "common/base/result.hpp"
#include "common/kafka/metadata.hpp"
#include "coordinator/admin/topics/refusals.hpp"

namespace ballast {

// Returns what deleting (Deed::remove) or repartitioning (Deed::alter) the topic does to the
// cluster, or an empty string for an ordinary topic.
std::string internal_topic_harm(const kafka::Topic& topic, Deed deed);

// Errors: refused (code INTERNAL_TOPIC), with the harm and the flag that accepts it.
Result<void> check_not_internal(const kafka::Topic& topic, Deed deed);

}  // namespace ballast
