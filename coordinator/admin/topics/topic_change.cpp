#include "coordinator/admin/topics/topic_change.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "common/base/plural.hpp"
#include "common/base/setting_value.hpp"
#include "common/base/text.hpp"

namespace ballast {
namespace {

std::string value_or(const std::map<std::string, std::string>& values, const std::string& name) {
    const auto found = values.find(name);
    return found == values.end() ? "" : found->second;
}

}  // namespace

std::vector<guard::LaggingPartition> lagging_partitions(const kafka::Topic& topic) {
    std::vector<guard::LaggingPartition> lagging;
    for (const auto& partition : topic.partitions) {
        if (partition.leader >= 0 && partition.isr.size() < partition.replicas.size()) {
            lagging.push_back(
                {fmt::format("{}-{}", topic.name, partition.index), std::ssize(partition.isr)});
        }
    }
    return lagging;
}

bool is_tiered(const TopicDescription& topic) {
    return to_lower(value_or(topic.in_force, "remote.storage.enable")) == "true";
}

Result<TopicChange> plan_change(const TopicDescription& topic, const TopicAlterOptions& options) {
    const auto now = static_cast<std::int32_t>(topic.topic.partitions.size());
    TopicChange change{.topic = topic.topic.name,
                       .id = topic.topic.id,
                       .partitions_from = now,
                       .partitions_to = options.partitions.value_or(now),
                       .is_tiered = is_tiered(topic)};
    if (change.partitions_to < now) {
        return fail(ErrorKind::invalid,
                    fmt::format("{} has {}, and Kafka can only add partitions; to get "
                                "fewer, create another topic and copy the records to it",
                                topic.topic.name, counted(now, "partition")));
    }
    change.needs_eligible_leaders =
        topic.has_eligible_leaders &&
        std::ranges::any_of(topic.topic.partitions, [](const auto& one) { return one.leader < 0; });
    change.lagging = lagging_partitions(topic.topic);
    for (const auto& [name, value] : options.config) {
        const auto own = topic.config.find(name);
        if (own == topic.config.end() ||
            canonical_setting(own->second) != canonical_setting(value)) {
            change.settings.push_back(
                {.name = name, .from = value_or(topic.in_force, name), .to = value});
        }
    }
    for (const auto& name : options.unset) {
        if (options.config.contains(name)) {
            return fail(ErrorKind::invalid, fmt::format("{} cannot be both set and unset", name));
        }
        if (topic.config.contains(name)) {
            change.settings.push_back(
                {.name = name, .from = topic.config.at(name), .to = std::nullopt});
        }
    }
    return change;
}

std::vector<std::string> describe_topic_change(const TopicChange& change) {
    std::vector<std::string> lines;
    if (change.adds_partitions()) {
        lines.push_back(
            fmt::format("partitions: {} -> {}", change.partitions_from, change.partitions_to));
    }
    for (const auto& setting : change.settings) {
        lines.push_back(fmt::format("{}: {} -> {}", setting.name,
                                    setting.from.empty() ? "not set" : setting.from,
                                    setting.to.value_or("the broker default")));
    }
    return lines;
}

}  // namespace ballast
