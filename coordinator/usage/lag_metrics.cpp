#include "coordinator/usage/lag_metrics.hpp"

#include <prometheus/metric_family.h>
#include <prometheus/text_serializer.h>
#include <algorithm>
#include <set>
#include "common/base/utf8.hpp"

namespace ballast::coordinator {
namespace {

using SeriesLabels = std::vector<prometheus::ClientMetric::Label>;

struct LagFamily {
    const char* name;
    const char* help;
    std::vector<prometheus::ClientMetric> series = {};

    void add(const SeriesLabels& labels, std::int64_t value) {
        auto& added = series.emplace_back();
        added.label = labels;
        added.gauge.value = static_cast<double>(value);
    }
};

std::string serialized(std::initializer_list<LagFamily*> families) {
    std::vector<prometheus::MetricFamily> all;
    for (auto* const family : families) {
        all.push_back(
            {family->name, family->help, prometheus::MetricType::Gauge, std::move(family->series)});
    }
    return prometheus::TextSerializer().Serialize(all);
}

std::string group_series(const std::vector<const GroupLag*>& groups) {
    LagFamily members{"kafka_consumergroup_members", "Members of a consumer group"};
    LagFamily records{"ballast_consumergroup_lag_records",
                      "Lag of a consumer group in all its partitions"};
    LagFamily age{"ballast_consumergroup_lag_seconds",
                  "Lower bound for the age of a consumer group's oldest unread record"};
    LagFamily stalled{
        "ballast_consumergroup_stalled_seconds",
        "Time for which a member has not advanced in a partition with unread records"};
    LagFamily uncommitted{"ballast_consumergroup_uncommitted_partitions",
                          "Partitions with records and no commit, which the lag in records omits"};
    for (const auto* const group : groups) {
        const SeriesLabels labels{{"consumergroup", group->name}};
        members.add(labels, static_cast<std::int64_t>(group->members));
        if (group->records) {
            records.add(labels, *group->records);
        }
        // One partition with an unknown lag must not hide a stall in another.
        if (group->records || group->uncommitted_partitions > 0 || group->age.count() > 0) {
            uncommitted.add(labels, group->uncommitted_partitions);
            age.add(labels, group->age.count());
            stalled.add(labels, group->stalled.count());
        }
    }
    return serialized({&members, &records, &age, &stalled, &uncommitted});
}

std::string topic_series(const std::vector<const Group*>& groups) {
    LagFamily lags{"kafka_consumergroup_lag_sum", "Lag of a consumer group in a topic"};
    LagFamily offsets{"kafka_consumergroup_current_offset_sum",
                      "Sum of a consumer group's committed offsets in a topic"};
    for (const auto* const group : groups) {
        std::map<std::string, Group> by_topic;
        for (const auto& partition : group->partitions) {
            by_topic[partition.topic].partitions.push_back(partition);
        }
        for (const auto& [topic, part] : by_topic) {
            if (const auto lag = lag_of(part).records) {
                const SeriesLabels labels{{"consumergroup", group->name}, {"topic", topic}};
                lags.add(labels, *lag);
                offsets.add(labels, 0);
                // A client can commit any number, so the sum of integers could overflow.
                for (const auto& partition : part.partitions) {
                    offsets.series.back().gauge.value +=
                        static_cast<double>(partition.committed.value_or(0));
                }
            }
        }
    }
    return serialized({&lags, &offsets});
}

std::string partition_series(const std::vector<const Group*>& groups) {
    LagFamily lags{"kafka_consumergroup_lag", "Lag of a consumer group in a partition"};
    LagFamily offsets{"kafka_consumergroup_current_offset",
                      "Committed offset of a consumer group in a partition"};
    LagFamily ends{"kafka_topic_partition_current_offset",
                   "Log end offset of a partition that a group reads"};
    LagFamily starts{"kafka_topic_partition_oldest_offset",
                     "Log start offset of a partition that a group reads"};
    std::set<std::pair<std::string_view, std::int32_t>> seen;
    for (const auto* const group : groups) {
        for (const auto& partition : group->partitions) {
            SeriesLabels labels{{"partition", std::to_string(partition.partition)},
                                {"topic", partition.topic}};
            if (partition.end && partition.start &&
                seen.emplace(partition.topic, partition.partition).second) {
                ends.add(labels, *partition.end);
                starts.add(labels, *partition.start);
            }
            if (const auto lag = lag_of(partition).records) {
                labels.insert(labels.begin(), {"consumergroup", group->name});
                lags.add(labels, std::max<std::int64_t>(*lag, 0));
                offsets.add(labels, partition.committed.value_or(0));
            }
        }
    }
    return serialized({&lags, &offsets, &ends, &starts});
}

}  // namespace

std::string lag_metrics(const std::vector<Group>& groups, const std::vector<GroupLag>& lags,
                        LagSeriesLimits limits) {
    constexpr std::size_t kLongestLabel = 255;
    std::vector<const GroupLag*> exported;
    for (const auto& lag : lags) {
        // Two brokers can list a group while it moves, and Prometheus rejects duplicate series.
        if (lag.name.size() <= kLongestLabel && is_valid_utf8(lag.name) &&
            (exported.empty() || exported.back()->name != lag.name)) {
            exported.push_back(&lag);
        }
    }
    std::ranges::sort(exported, std::greater(),
                      [](const GroupLag* lag) { return std::pair(lag->records, lag); });
    std::vector<const Group*> with_topics;
    std::vector<const Group*> with_partitions;
    for (const auto* const lag : exported) {
        const auto& group = groups[static_cast<std::size_t>(lag - lags.data())];
        if (lag->topics.size() <= limits.topics) {
            limits.topics -= lag->topics.size();
            with_topics.push_back(&group);
        }
        if (group.partitions.size() <= limits.partitions) {
            limits.partitions -= group.partitions.size();
            with_partitions.push_back(&group);
        }
    }
    LagFamily omitted{"ballast_consumergroups_omitted",
                      "Consumer groups that have no series at this level because of a limit"};
    omitted.add({{"level", "group"}}, std::ssize(groups) - std::ssize(exported));
    omitted.add({{"level", "topic"}}, std::ssize(groups) - std::ssize(with_topics));
    omitted.add({{"level", "partition"}}, std::ssize(groups) - std::ssize(with_partitions));
    return serialized({&omitted}) + group_series(exported) + topic_series(with_topics) +
           partition_series(with_partitions);
}

}  // namespace ballast::coordinator
