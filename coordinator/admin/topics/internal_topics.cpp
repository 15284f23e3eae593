#include "coordinator/admin/topics/internal_topics.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "common/kafka/canary_topic_name.hpp"

namespace ballast {
namespace {

struct InternalTopic {
    std::string_view name;
    std::string_view if_deleted;
    std::string_view if_repartitioned;
};

// Kafka finds the partition of a group, transaction or segment by a hash modulo the partition
// count. It does not mark the topic of tiered storage as internal.
constexpr std::array kInternalTopics{
    InternalTopic{"__consumer_offsets", "every consumer group loses its committed offsets",
                  "consumer groups lose their committed offsets when the brokers restart"},
    InternalTopic{"__transaction_state",
                  "all transactional producers lose their state, and open transactions can block "
                  "read_committed consumers forever",
                  "transactional producers lose their state when the brokers restart, and open "
                  "transactions can block read_committed consumers forever"},
    InternalTopic{"__share_group_state", "every share group loses its progress",
                  "share groups lose their progress when the brokers restart"},
    InternalTopic{"__remote_log_metadata",
                  "the brokers no longer find any record in tiered storage",
                  "the brokers no longer find the records in tiered storage after they restart"},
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
    return fail(
        ErrorKind::refused,
        fmt::format("{} is an internal topic, and nothing was changed: if you {} it, {}; to accept "
                    "that, add --allow-internal (`allow_internal` in a request)",
                    topic.name, deed == Deed::remove ? "delete" : "add partitions to", harm),
        "INTERNAL_TOPIC");
}

}  // namespace ballast
