// Replication of the internal topics that only some Kafka versions or features have.
#pragma once

#include <map>
#include <string>

#include "common/document/document.hpp"

namespace ballast::agent {

// The trimmed value in `kafka.config`.
std::string configured(const document::Kafka& kafka, const std::string& key,
                       const std::string& otherwise);

bool has_tiered_storage(const document::Kafka& kafka);
// The metadata manager of tiered storage sees only the keys that begin with this.
std::string remote_index_prefix(const document::Kafka& kafka);

// Kafka wants three replicas for __share_group_state and __remote_log_metadata, and never creates
// them on fewer brokers. These defaults fit the number of brokers; `kafka.config` overrides them.
std::map<std::string, std::string> internal_topic_defaults(const document::Kafka& kafka);

}  // namespace ballast::agent
