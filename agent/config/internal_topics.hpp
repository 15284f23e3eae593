// Replication of the internal topics that only some Kafka versions or features have.
#pragma once

#include <map>
#include <string>

#include "common/document/document.hpp"

namespace ballast::agent {

// Kafka wants three replicas for __share_group_state and __remote_log_metadata, and never creates
// them on fewer brokers. These defaults fit the number of brokers; `kafka.config` overrides them.
std::map<std::string, std::string> internal_topic_defaults(const document::Kafka& kafka);

}  // namespace ballast::agent
