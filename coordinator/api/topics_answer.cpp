#include <json/value.h>

#include <algorithm>

#include "coordinator/api/answers.hpp"
#include "coordinator/api/json_parts.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/health/partition_counts.hpp"

namespace ballast::coordinator {
namespace {

bool is_wanted(const TopicQuery& query, const PartitionCounts& counts) {
    const bool all =
        !query.under_replicated && !query.at_min_isr && !query.under_min_isr && !query.unavailable;
    return all || (query.under_replicated && counts.under_replicated > 0) ||
           (query.at_min_isr && counts.at_min_isr > 0) ||
           (query.under_min_isr && counts.under_min_isr > 0) ||
           (query.unavailable && counts.offline > 0);
}

api::Topic topic_message(const TopicEntry& topic, const TopicCounts& counts) {
    return {.name = topic.name,
            .internal = topic.internal,
            .partitions = as_count(counts.partitions.total),
            .min_isr = counts.min_isr,
            .replication_factor = as_count(counts.replication_factor),
            .under_replicated = as_count(counts.partitions.under_replicated),
            .at_min_isr = as_count(counts.partitions.at_min_isr),
            .under_min_isr = as_count(counts.partitions.under_min_isr),
            .offline = as_count(counts.partitions.offline)};
}

}  // namespace

api::Topics topics_answer(const ClusterView& view, Moment moment, const TopicQuery& query) {
    const auto& table = view.kafka.partitions;
    std::vector<const TopicEntry*> topics;
    for (const auto& topic : table.topics()) {
        if (topic.name > query.after) {
            topics.push_back(&topic);
        }
    }
    std::ranges::sort(topics, {}, &TopicEntry::name);
    const auto registered = registered_brokers(view.kafka);
    const MinIsr min_isr(view.kafka);
    api::Topics out;
    for (const auto* topic : topics) {
        const auto counts = count_topic(table, *topic, min_isr, registered);
        if (!is_wanted(query, counts.partitions)) {
            continue;
        }
        if (out.topics.size() == query.limit) {
            out.next = out.topics.back().name;
            break;
        }
        out.topics.push_back(topic_message(*topic, counts));
    }
    return with_age(view, moment, std::move(out));
}

}  // namespace ballast::coordinator
