#include "coordinator/admin/topics/internal_topics.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "common/base/advice.hpp"
#include "common/kafka/canary_topic_name.hpp"
#include "common/kafka/state_topics.hpp"
#include "coordinator/guard/risky_settings.hpp"

namespace ballast {
namespace {

struct InternalTopic {
    std::string_view name;
    std::string_view if_deleted;
    std::string_view if_repartitioned;
    std::string_view if_expired = {};
};

// Kafka finds the partition of a group, transaction or segment by a hash modulo the partition
// count. It does not mark the topic of tiered storage as internal.
constexpr std::array kInternalTopics{
    InternalTopic{"__consumer_offsets", "every consumer group loses its committed offsets",
                  "consumer groups lose their committed offsets when the brokers restart",
                  "consumer groups lose the offsets that expire when the brokers restart"},
    InternalTopic{"__transaction_state",
                  "all transactional producers lose their state, and open transactions can block "
                  "read_committed consumers forever",
                  "transactional producers lose their state when the brokers restart, and open "
                  "transactions can block read_committed consumers forever",
                  "transactional producers lose the state that expires when the brokers restart"},
    InternalTopic{"__share_group_state", "every share group loses its progress",
                  "share groups lose their progress when the brokers restart",
                  "share groups lose the progress that expires when the brokers restart"},
    InternalTopic{kafka::kRemoteLogMetadata,
                  "the brokers no longer find any record in tiered storage",
                  "the brokers no longer find the records in tiered storage after they restart",
                  "the records in tiered storage whose index expires are lost to consumers when "
                  "the brokers restart"},
    InternalTopic{kafka::kCanaryTopic,
                  "operations cannot measure client latency until the agents have created it again",
                  "the agents, which add one partition for each broker, may miss a broker and not "
                  "measure its client latency"}};

}  // namespace

std::string internal_topic_harm(const kafka::Topic& topic, Deed deed) {
    const auto* const known = std::ranges::find(kInternalTopics, topic.name, &InternalTopic::name);
    if (known != kInternalTopics.end()) {
        return std::string(deed == Deed::remove ? known->if_deleted : known->if_repartitioned);
    }
    return kafka::is_internal(topic) ? "Kafka can lose the state that it keeps there" : "";
}

Result<void> check_not_internal(const kafka::Topic& topic, Deed deed) {
    const auto harm = internal_topic_harm(topic, deed);
    if (harm.empty()) {
        return {};
    }
    return std::unexpected(internal_topic_refusal(
        topic.name, {deed == Deed::remove ? "delete it" : "add partitions to it", harm}));
}

std::optional<InternalTopicHarm> harm_of_change(const kafka::Topic& topic, std::string_view policy,
                                                const guard::TopicChange& change) {
    if (auto harm = internal_topic_harm(topic, Deed::alter);
        change.adds_partitions() && !harm.empty()) {
        return InternalTopicHarm{"add partitions to it", std::move(harm)};
    }
    for (const auto& [key, from, to, fallback] : change.settings) {
        // Retention does not apply to a topic that is only compacted.
        const bool is_limit =
            (key == "retention.ms" || key == "retention.bytes") && policy != "compact";
        if (kafka::is_state_topic(topic.name) && (is_limit || key == "cleanup.policy") &&
            !guard::setting_risk(key, from, to).empty()) {
            const auto* const known =
                std::ranges::find(kInternalTopics, topic.name, &InternalTopic::name);
            return InternalTopicHarm{
                is_limit ? "limit its " + key : "change its cleanup.policy",
                std::string(known == kInternalTopics.end() ? "the state in it expires"
                                                           : known->if_expired)};
        }
    }
    return std::nullopt;
}

std::optional<InternalTopicHarm> harm_of_creation(const guard::TopicCreation& topic) {
    auto configs = topic.configs;
    const auto policy = configs.extract("cleanup.policy");
    guard::TopicChange change;
    for (const auto& [key, value] : configs) {
        change.settings.push_back({key, "-1", value});
    }
    return harm_of_change({.name = topic.name}, policy ? policy.mapped() : "", change);
}

std::optional<InternalTopicHarm> harm_of_default_retention(const guard::TopicCreation& topic) {
    auto limited = topic;
    limited.configs.emplace("retention.ms", "604800000");  // This is Kafka's default.
    auto harm = harm_of_creation(limited);
    if (harm) {
        harm->action = "create it without cleanup.policy=compact or retention.ms=-1";
    }
    return harm;
}

Error internal_topic_refusal(const std::string& topic, const InternalTopicHarm& harm) {
    return lifted_by({ErrorKind::refused,
                      fmt::format("{} is an internal topic, and nothing was changed: if you {}, {}",
                                  topic, harm.action, harm.result),
                      "INTERNAL_TOPIC"},
                     "allow_internal");
}

}  // namespace ballast
