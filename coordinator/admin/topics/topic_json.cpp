#include "coordinator/admin/topics/topic_json.hpp"

#include <algorithm>
#include <utility>

#include <fmt/format.h>
#include "common/base/collect.hpp"
#include "common/base/setting_value.hpp"
#include "common/document/secrets.hpp"
#include "coordinator/agents/broker_settings.hpp"

namespace ballast {
namespace {

bool is_wanted(const kafka::Partition& partition, std::optional<int> min_isr,
               const PartitionFilter& filter) {
    const auto replicas = std::ssize(partition.replicas);
    const auto in_sync = std::ssize(partition.isr);
    // One that has no more replicas than the minimum can never spare one: that is no news.
    const auto minimum = std::min<std::ptrdiff_t>(min_isr.value_or(1), replicas);
    const bool none_to_spare = in_sync < minimum || (in_sync == minimum && replicas > minimum);
    return !filter.any() || (filter.under_replicated && in_sync < replicas) ||
           (filter.at_min_isr && none_to_spare) || (filter.unavailable && partition.leader < 0);
}

}  // namespace

Result<api::TextMap> requested_config(api::TextMap config) {
    for (auto& [name, value] : config) {
        value = in_kafka_units(name, value);
        const auto text = trim(value);
        if (name.ends_with(".ms") && !text.empty() && is_digit(text.front()) &&
            text.find_first_of("abcdefghijklmnopqrstuvwxyzDHMS") != std::string_view::npos) {
            return fail(
                ErrorKind::invalid,
                fmt::format("{}: '{}' is not a duration; write whole numbers with the units "
                            "ms, s, m, h or d and no blank, such as 7d or 1d12h",
                            name, value));
        }
    }
    return config;
}

api::BrokerSetting config_entry_message(const kafka::ConfigEntry& entry) {
    return {.name = entry.name,
            .value = entry.value ? api::Maybe(document::shown_value(entry.name, *entry.value))
                                 : std::nullopt,
            .is_secret = entry.sensitive,
            .source = coordinator::config_source_name(entry.source)};
}

api::TopicDescription topic_message(const TopicDescription& description,
                                    const PartitionFilter& filter,
                                    const kafka::ReplicationFactors& targets,
                                    const PartitionLogs& logs) {
    const auto& topic = description.topic;
    api::TopicDescription out{.id = topic.id.text(),
                              .name = topic.name,
                              .internal = kafka::is_internal(topic),
                              .partition_count = std::ssize(topic.partitions),
                              .replication_factor = kafka::replication_factor(topic, targets),
                              .config = description.config,
                              .settings = to_vector(description.settings, config_entry_message),
                              .config_error = description.config_failure};
    for (const auto& partition : topic.partitions) {
        const auto min_isr = description.min_isr_of(partition);
        if (!is_wanted(partition, min_isr, filter)) {
            continue;
        }
        const auto log = logs.find(partition.index);
        const bool is_known = log != logs.end() && log->second.problem.empty();
        out.partitions.push_back(
            {.id = partition.index,
             .leader = partition.leader,
             .replicas = {partition.replicas.begin(), partition.replicas.end()},
             .isr = {partition.isr.begin(), partition.isr.end()},
             .log_start_offset = is_known ? api::Maybe(log->second.start) : std::nullopt,
             .log_end_offset = is_known ? api::Maybe(log->second.end) : std::nullopt,
             .bytes = is_known ? log->second.bytes : std::nullopt,
             .min_isr = min_isr});
    }
    return out;
}

std::vector<api::SettingAlteration> setting_messages(
    const std::vector<guard::SettingChange>& settings) {
    return to_vector(settings, [](const guard::SettingChange& setting) {
        return api::SettingAlteration{setting.name, setting.from, setting.to};
    });
}

}  // namespace ballast
