#include "agent/config/internal_topics.hpp"

#include <algorithm>
#include <string>

#include "common/base/text.hpp"
#include "common/document/protocol_version.hpp"

namespace ballast::agent {
namespace {

// The min ISR follows the replication factor in effect, which may be the user's.
void add_internal_topic(const document::Kafka& kafka, const std::string& prefix, bool has_min_isr,
                        std::map<std::string, std::string>& out) {
    const auto key = prefix + "replication.factor";
    const int fitting = std::clamp(broker_count(kafka), 1, 3);
    out[key] = std::to_string(fitting);
    if (has_min_isr) {
        const auto factor = parse_integer(configured(kafka, key, "")).value_or(fitting);
        out[prefix + "min.isr"] = factor >= 3 ? "2" : "1";
    }
}

}  // namespace

std::string configured(const document::Kafka& kafka, const std::string& key,
                       const std::string& otherwise) {
    const auto found = kafka.config.find(key);
    return found == kafka.config.end() ? otherwise : std::string(trim(found->second));
}

bool has_tiered_storage(const document::Kafka& kafka) {
    return to_lower(configured(kafka, "remote.log.storage.system.enable", "false")) != "false";
}

std::string remote_index_prefix(const document::Kafka& kafka) {
    return configured(kafka, "remote.log.metadata.manager.impl.prefix", "rlmm.config.") +
           "remote.log.metadata.";
}

std::map<std::string, std::string> internal_topic_defaults(const document::Kafka& kafka) {
    const auto minor = document::minor_version(kafka.version);
    std::map<std::string, std::string> out;
    if (minor >= "4.0") {
        add_internal_topic(kafka, "share.coordinator.state.topic.", true, out);
    }
    if (has_tiered_storage(kafka)) {
        // Its min ISR is new in 4.3 (KIP-1235); before that, the topic has the brokers' default.
        add_internal_topic(kafka, remote_index_prefix(kafka) + "topic.", minor >= "4.3", out);
    }
    return out;
}

}  // namespace ballast::agent
