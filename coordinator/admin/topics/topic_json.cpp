#include "coordinator/admin/topics/topic_json.hpp"

#include <algorithm>
#include <utility>

#include "common/base/json.hpp"
#include "common/base/json_array.hpp"
#include "common/base/setting_value.hpp"
#include "common/document/secrets.hpp"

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

void add_log_members(const PartitionLogs& logs, std::int32_t partition, Json::Value& out) {
    const auto found = logs.find(partition);
    const bool is_known = found != logs.end() && found->second.problem.empty();
    out["log_start_offset"] = is_known ? Json::Value(found->second.start) : Json::Value();
    out["log_end_offset"] = is_known ? Json::Value(found->second.end) : Json::Value();
    out["bytes"] =
        is_known && found->second.bytes ? Json::Value(*found->second.bytes) : Json::Value();
}

const char* config_source_name(kafka::ConfigSource source) {
    switch (source) {
        case kafka::ConfigSource::topic:
            return "topic";
        case kafka::ConfigSource::group:
            return "group";
        case kafka::ConfigSource::dynamic_broker:
            return "broker";
        case kafka::ConfigSource::dynamic_broker_default:
            return "cluster";
        case kafka::ConfigSource::static_broker:
            return "file";
        default:
            return "default";
    }
}

}  // namespace

Result<std::map<std::string, std::string>> requested_config(const Json::Value& body) {
    std::map<std::string, std::string> config;
    if (!JsonView(body).has("config")) {
        return config;
    }
    TRY(const auto settings, JsonView(body).object("config"));
    for (const auto& name : body["config"].getMemberNames()) {
        TRY(const auto value, settings.string(name.c_str()));
        config[name] = in_kafka_units(name, value);
    }
    return config;
}

Json::Value config_entry_json(const kafka::ConfigEntry& entry) {
    Json::Value out;
    out["name"] = entry.name;
    out["value"] =
        entry.value ? Json::Value(document::shown_value(entry.name, *entry.value)) : Json::Value();
    out["is_secret"] = entry.sensitive;
    out["source"] = config_source_name(entry.source);
    return out;
}

Json::Value topic_summary_json(const kafka::Topic& topic,
                               const kafka::ReplicationFactors& targets) {
    return json_object({{"name", topic.name},
                        {"partitions", Json::Int64{std::ssize(topic.partitions)}},
                        {"replication_factor", kafka::replication_factor(topic, targets)},
                        {"internal", kafka::is_internal(topic)}});
}

Json::Value topic_json(const TopicDescription& description, const PartitionFilter& filter,
                       const kafka::ReplicationFactors& targets, const PartitionLogs& logs) {
    auto out = topic_summary_json(description.topic, targets);
    out["id"] = description.topic.id.text();
    out["partition_count"] = Json::Int64{std::ssize(description.topic.partitions)};
    out["partitions"] = Json::arrayValue;
    for (const auto& partition : description.topic.partitions) {
        const auto min_isr = description.min_isr_of(partition);
        if (!is_wanted(partition, min_isr, filter)) {
            continue;
        }
        Json::Value entry;
        entry["id"] = partition.index;
        entry["leader"] = partition.leader;
        entry["replicas"] = json_array(partition.replicas);
        entry["isr"] = json_array(partition.isr);
        entry["min_isr"] = or_null(min_isr);
        add_log_members(logs, partition.index, entry);
        out["partitions"].append(std::move(entry));
    }
    out["config"] = Json::objectValue;
    for (const auto& [name, value] : description.config) {
        out["config"][name] = value;
    }
    out["settings"] = json_array(description.settings, config_entry_json);
    out["config_error"] = description.config_failure;
    return out;
}

Json::Value topic_change_json(const std::string& topic, const TopicChange& change, bool done) {
    Json::Value out;
    out["topic"] = topic;
    out["altered"] = done;
    out["partitions"]["from"] = change.partitions_from;
    out["partitions"]["to"] = change.partitions_to;
    out["config"] = json_array(change.settings, [](const auto& setting) {
        return json_object(
            {{"name", setting.name}, {"from", setting.from}, {"to", or_null(setting.to)}});
    });
    out["summary"] = text_array(describe_topic_change(change));
    return out;
}

}  // namespace ballast
