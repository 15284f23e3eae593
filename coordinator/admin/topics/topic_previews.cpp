#include "coordinator/admin/topics/topic_previews.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <functional>
#include <utility>

#include <ranges>
#include "common/base/clock.hpp"
#include "common/base/plural.hpp"
#include "common/base/setting_value.hpp"
#include "common/base/text.hpp"
#include "common/base/units.hpp"
#include "common/cluster/limits.hpp"
#include "common/kafka/broker_questions.hpp"
#include "coordinator/admin/groups/group_reader.hpp"
#include "coordinator/admin/topics/internal_topics.hpp"
#include "coordinator/admin/topics/topic_change.hpp"

namespace ballast {
namespace {

constexpr std::chrono::seconds kPreviewReadLimit{3};

// A group that reads the topic has read nothing of a partition in which it has no offset.
std::optional<std::int64_t> unread_records(const Group& group, const guard::Truncation& change,
                                           const PartitionLogs& logs) {
    std::map<std::int32_t, std::int64_t> committed;
    for (const auto& partition : group.partitions) {
        if (partition.topic == change.topic) {
            committed[partition.partition] = partition.committed.value_or(0);
        }
    }
    if (committed.empty()) {
        return std::nullopt;
    }
    std::int64_t unread = 0;
    for (const auto& [partition, offset] : change.offsets) {
        unread += offset - std::clamp(committed[partition], logs.at(partition).start, offset);
    }
    return unread;
}

std::int64_t sum_of_known(const PartitionLogs& logs,
                          const std::function<std::int64_t(const PartitionLog&)>& amount) {
    std::int64_t total = 0;
    for (const auto& [partition, log] : logs) {
        total += log.problem.empty() ? amount(log) : 0;
    }
    return total;
}

std::int64_t records_in(const PartitionLogs& logs) {
    return sum_of_known(logs, [](const PartitionLog& log) { return log.end - log.start; });
}

std::string unread_partitions(const PartitionLogs& logs) {
    const auto unread =
        std::ranges::count_if(logs, [](const auto& log) { return !log.second.problem.empty(); });
    return unread == 0 ? ""
                       : fmt::format(", and an unknown amount in {} that could not be read",
                                     counted(unread, "partition"));
}

bool has_all_sizes(const TopicDescription& topic, const PartitionLogs& logs) {
    return !is_tiered(topic) && std::ranges::all_of(logs, [](const auto& log) {
        return log.second.bytes || !log.second.problem.empty();
    });
}

// It is empty if the change leaves the setting alone, or if its default is not known.
std::string next_value(const guard::TopicChange& change, std::string_view key) {
    const auto setting = std::ranges::find(change.settings, key, &guard::SettingChange::name);
    return setting == change.settings.end()
               ? ""
               : std::string(trim(setting->to.value_or(setting->fallback.value_or(""))));
}

// Adds the records that a new limit can delete now. By size, that is any in a partition above it.
void add_expiring(const guard::Effect& limit, const PartitionLogs& logs,
                  guard::Truncation& expiring) {
    const auto most = parse_integer(limit.to).value_or(-1);
    for (const auto& [partition, log] : logs) {
        const auto before = limit.key == "retention.ms" ? log.at_time
                            : limit.key == "retention.bytes" && log.bytes.value_or(0) > most
                                ? log.end
                                : log.start;
        if (most >= 0 && log.problem.empty() && before > log.start) {
            expiring.offsets[partition] = std::max(expiring.offsets[partition], before);
        }
    }
}

// In milliseconds since 1970, or -1 if the change sets no limit by time.
std::int64_t oldest_kept_time(const guard::TopicChange& change) {
    const auto limit = parse_integer(next_value(change, "retention.ms")).value_or(-1);
    const auto now = SystemClock().wall().time_since_epoch() / std::chrono::milliseconds{1};
    return limit < 0 ? -1 : std::max<std::int64_t>(now - limit, 0);
}

std::string given_or_default(AskedBrokers& brokers, std::int32_t given, const std::string& key) {
    if (given > 0) {
        return std::to_string(given);
    }
    const auto all = brokers.all();
    const auto reached = std::ranges::find_if(all, [](const AskedBroker* broker) {
        return !broker->exchange.api_versions().ranges.empty();
    });
    const auto number = reached == all.end()
                            ? std::nullopt
                            : read_broker_number(brokers, (*reached)->agent.id, key);
    return number ? fmt::format("{} ({})", *number, key) : "the value of " + key;
}

}  // namespace

std::optional<std::int64_t> read_broker_number(AskedBrokers& brokers, std::int32_t id,
                                               const std::string& key) {
    auto* const asked = brokers.find(id);
    if (asked == nullptr) {
        return std::nullopt;
    }
    const kafka::DescribeConfigs question{
        .resources = {{.resource = {kafka::ResourceType::broker, std::to_string(id)},
                       .keys = std::vector{key}}}};
    const auto answers = brokers.ask_each<std::vector<kafka::ResourceConfig>>(
        {asked},
        [&](auto& broker, auto limit) { return ask_configs(broker.exchange, question, limit); });
    const auto& found = answers.front();
    return found && !found->empty() && !found->front().entries.empty()
               ? parse_integer(found->front().entries.front().value.value_or(""))
               : std::nullopt;
}

void add_broker_defaults(const AdminCluster& cluster, guard::TopicChange& change) {
    if (std::ranges::all_of(change.settings,
                            [](const auto& setting) { return setting.to.has_value(); })) {
        return;
    }
    const kafka::DescribeConfigs question{
        .resources = {{.resource = {kafka::ResourceType::topic, change.topic},
                       .keys = std::nullopt}},
        .synonyms = true};
    const auto found = ask_any_broker<std::vector<kafka::ResourceConfig>>(
        broker_agents(cluster),
        [&](auto& exchange, auto limit) { return ask_configs(exchange, question, limit); });
    for (const auto& entry :
         found && !found->empty() ? found->front().entries : std::vector<kafka::ConfigEntry>()) {
        const auto setting =
            std::ranges::find(change.settings, entry.name, &guard::SettingChange::name);
        // The synonyms come in the order of their precedence.
        const auto next =
            std::ranges::find_if(entry.synonyms, [](const kafka::ConfigSynonym& synonym) {
                return synonym.source != kafka::ConfigSource::topic && synonym.value;
            });
        if (setting != change.settings.end() && !setting->to && next != entry.synonyms.end()) {
            const auto* const unit = next->name.ends_with(".hours")     ? "h"
                                     : next->name.ends_with(".minutes") ? "m"
                                                                        : "";
            setting->fallback = in_kafka_units(
                entry.name, *next->value + (next->value->starts_with('-') ? "" : unit));
        }
    }
}

TopicReaders find_readers(const AdminCluster& cluster, const guard::Truncation& change,
                          const PartitionLogs& logs) {
    GroupReader reader(broker_agents(cluster), std::chrono::seconds{5});
    reader.skip_log_offsets();
    const auto groups = reader.list({}, {}, kMostListedGroups);
    if (!groups) {
        return {.unread = {}, .gap = groups.error().message};
    }
    TopicReaders readers;
    if (const auto gaps = reader.gaps(); !gaps.empty() || reader.next()) {
        readers.gap = gaps.empty() ? "only the first 10,000 groups were checked" : gaps.front();
    }
    for (const auto& group : *groups) {
        if (const auto unread = unread_records(group, change, logs)) {
            readers.unread[group.name] = *unread;
        }
    }
    return readers;
}

Preview creation_preview(AskedBrokers& brokers, const guard::TopicCreation& topic) {
    PreviewTable table{
        {"Setting", "Value"},
        {{"partitions", given_or_default(brokers, topic.partitions, "num.partitions")},
         {"replication factor",
          given_or_default(brokers, topic.replication_factor, "default.replication.factor")}}};
    for (const auto& [key, value] : topic.configs) {
        table.rows.push_back({key, setting_with_units(key, value)});
    }
    return {.object = "topic " + topic.name,
            .summary = {fmt::format("This creates the topic {}.", topic.name)},
            .tables = {std::move(table)},
            .notes = {"You can add partitions later, but you cannot remove any."}};
}

Preview deletion_preview(const AdminCluster& cluster, AskedBrokers& brokers,
                         const TopicDescription& topic) {
    const auto& name = topic.topic.name;
    brokers.set_limit(kPreviewReadLimit);
    auto logs = read_partition_logs(brokers, topic.topic);
    add_log_sizes(brokers, name, logs);
    guard::Truncation everything{name};
    for (const auto& [partition, log] : logs) {
        everything.offsets[partition] = log.problem.empty() ? log.end : log.start;
    }
    const auto readers = find_readers(cluster, everything, logs);
    Preview preview{
        .object = "topic " + name,
        .summary = {fmt::format("This deletes the topic {} and all its records.", name)},
    };
    auto effects = effects_of(guard::TopicDeletion{name, topic.topic.id});
    effects.front().message += "; the topic has " + describe_contents(topic, logs);
    add_effects(preview, effects);
    if (auto harm = internal_topic_harm(topic.topic, Deed::remove); !harm.empty()) {
        preview.losses.push_back(std::move(harm));
    }
    if (!readers.gap.empty()) {
        preview.warnings.push_back("more groups may read the topic: " + readers.gap);
    }
    if (readers.unread.empty()) {
        return preview;
    }
    std::vector<std::pair<std::string, std::int64_t>> groups(readers.unread.begin(),
                                                             readers.unread.end());
    std::ranges::sort(groups, {},
                      [](const auto& one) { return std::pair(-one.second, one.first); });
    preview.summary.push_back(
        fmt::format("It is read by {}.", counted(groups.size(), "consumer group")));
    PreviewTable table{{"Group", "Unread records"}};
    for (const auto& [group, unread] : groups) {
        table.rows.push_back({group, std::to_string(unread)});
    }
    add_table(preview, std::move(table));
    return preview;
}

void add_effects_with_amounts(const AdminCluster& cluster, const TopicDescription& topic,
                              const guard::TopicChange& change, guard::Effects effects,
                              Preview& preview) {
    TopicClient client(broker_agents(cluster), {});
    PartitionLogs logs;
    const auto is_loss = [](const guard::Effect& effect) { return effect.risk() == Risk::loss; };
    if (const auto current =
            std::ranges::any_of(effects, is_loss) ? client.read(change.topic) : kafka::Topic();
        current && !current->partitions.empty()) {
        client.brokers().set_limit(kPreviewReadLimit);
        logs = read_partition_logs(client.brokers(), *current, oldest_kept_time(change));
        add_log_sizes(client.brokers(), change.topic, logs);
    }
    guard::Truncation expiring{change.topic};
    for (auto& effect : effects | std::views::filter(is_loss)) {
        const guard::Effect limit{.key = effect.key, .to = next_value(change, effect.key)};
        effect.message += "; " + (logs.empty() ? "the size of the topic could not be read"
                                               : describe_exposure(topic, limit, logs));
        add_expiring(limit, logs, expiring);
    }
    add_effects(preview, effects);
    const auto readers =
        expiring.offsets.empty() ? TopicReaders() : find_readers(cluster, expiring, logs);
    for (const auto& [group, unread] : readers.unread) {
        if (unread > 0) {
            preview.losses.push_back(
                fmt::format("the group {} has not read up to {} of them", group, unread));
        }
    }
    if (!readers.gap.empty()) {
        preview.warnings.push_back("more groups may have unread records: " + readers.gap);
    }
}

std::string describe_contents(const TopicDescription& topic, const PartitionLogs& logs) {
    const auto bytes = sum_of_known(logs, [](const auto& log) { return log.bytes.value_or(0); });
    return fmt::format("up to {}{}{}", counted(records_in(logs), "record"),
                       has_all_sizes(topic, logs)
                           ? fmt::format(" ({} without replicas)", rounded_size(bytes))
                           : "",
                       unread_partitions(logs));
}

std::string describe_exposure(const TopicDescription& topic, const guard::Effect& effect,
                              const PartitionLogs& logs) {
    const auto limit = parse_integer(effect.to).value_or(-1);
    if (effect.key == "retention.ms" && limit >= 0) {
        const auto older =
            sum_of_known(logs, [](const PartitionLog& log) { return log.at_time - log.start; });
        return fmt::format("now, that deletes {} of its {}{}",
                           older == 0 ? "none" : fmt::format("up to {}", older),
                           counted(records_in(logs), "record"), unread_partitions(logs));
    }
    if (effect.key == "retention.bytes" && limit >= 0 && has_all_sizes(topic, logs)) {
        const auto total = sum_of_known(logs, [](const auto& log) { return *log.bytes; });
        const auto above = sum_of_known(
            logs, [&](const auto& log) { return std::max<std::int64_t>(*log.bytes - limit, 0); });
        return fmt::format("now, that deletes {} of its {}{}",
                           above == 0 ? "none" : "up to " + rounded_size(above),
                           rounded_size(total), unread_partitions(logs));
    }
    return "the topic has " + describe_contents(topic, logs);
}

}  // namespace ballast
