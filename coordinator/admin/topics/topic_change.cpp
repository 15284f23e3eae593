#include "coordinator/admin/topics/topic_change.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <limits>
#include <string_view>

#include "common/base/plural.hpp"
#include "common/base/text.hpp"
#include "coordinator/inventory/inventory_changes.hpp"

namespace ballast {
namespace {

// -1 is no limit.
std::int64_t limit(std::string_view value) {
    const auto number = parse_integer(value);
    return !number || *number < 0 ? std::numeric_limits<std::int64_t>::max() : *number;
}

bool is_lower(std::string_view from, std::string_view to) {
    return limit(to) < limit(from);
}

bool deletes_more(std::string_view from, std::string_view to) {
    const auto begins = [&](std::string_view policy) {
        return to.contains(policy) && !from.contains(policy);
    };
    return begins("delete") || begins("compact");
}

bool becomes_true(std::string_view from, std::string_view to) {
    return to_lower(to) == "true" && to_lower(from) != "true";
}

struct Loss {
    std::string_view setting;
    bool (*loses)(std::string_view from, std::string_view to);
    std::string_view what;
};
constexpr std::array kLosses{
    Loss{"retention.ms", is_lower, "records older than that are deleted within minutes"},
    Loss{"retention.bytes", is_lower,
         "the oldest records of partitions larger than that are deleted within minutes"},
    Loss{"cleanup.policy", deletes_more,
         "records that were retained until now are deleted: `delete` removes those past the "
         "retention limit, and `compact` removes all but the latest record of each key"},
    Loss{"unclean.leader.election.enable", becomes_true,
         "acknowledged records are lost when a replica that is out of sync becomes the leader"},
    Loss{"min.insync.replicas", is_lower,
         "records are acknowledged by fewer replicas, and are lost if those replicas fail"}};

void add_setting(const TopicDescription& topic, TopicChange& change, SettingChange setting) {
    if (setting.name == "min.insync.replicas" && topic.has_eligible_leaders &&
        std::ranges::any_of(topic.topic.partitions,
                            [](const auto& one) { return one.leader < 0; })) {
        change.losses.push_back(setting.name +
                                ": Kafka clears the eligible leader replicas of the offline "
                                "partitions, which may then need an unclean leader election");
    }
    if (coordinator::is_throttle(setting.name)) {
        change.warnings.push_back(
            setting.name +
            " throttles reassignments, and a running rebalance does not set it again");
    }
    for (const auto& loss : kLosses) {
        if (loss.setting != setting.name) {
            continue;
        }
        if (!setting.to) {
            change.losses.push_back(fmt::format(
                "{}: the broker default is unknown; if it is lower, {}", setting.name, loss.what));
        } else if (loss.loses(setting.from, *setting.to)) {
            change.losses.push_back(fmt::format("{}: {}", setting.name, loss.what));
        }
    }
    change.settings.push_back(std::move(setting));
}

std::string value_or(const std::map<std::string, std::string>& values, const std::string& name) {
    const auto found = values.find(name);
    return found == values.end() ? "" : found->second;
}

}  // namespace

Result<TopicChange> plan_change(const TopicDescription& topic, const TopicAlterOptions& options) {
    const auto now = static_cast<std::int32_t>(topic.topic.partitions.size());
    TopicChange change{.partitions_from = now, .partitions_to = options.partitions.value_or(now)};
    if (change.partitions_to < now) {
        return fail(ErrorKind::invalid,
                    fmt::format("{} has {}, and Kafka can only add partitions; to get "
                                "fewer, create another topic and copy the records to it",
                                topic.topic.name, counted(now, "partition")));
    }
    if (change.adds_partitions()) {
        change.warnings.push_back(
            "adding partitions cannot be undone and changes which partition a key maps to: a key's "
            "new records may be read before its older ones, and a compacted topic keeps the key's "
            "latest record in both partitions");
    }
    for (const auto& [name, value] : options.config) {
        const auto own = topic.config.find(name);
        if (own == topic.config.end() || own->second != value) {
            add_setting(topic, change,
                        {.name = name, .from = value_or(topic.in_force, name), .to = value});
        }
    }
    for (const auto& name : options.unset) {
        if (options.config.contains(name)) {
            return fail(
                ErrorKind::invalid,
                fmt::format("{} is passed to both --config and --unset; use only one of them",
                            name));
        }
        if (topic.config.contains(name)) {
            add_setting(topic, change,
                        {.name = name, .from = topic.config.at(name), .to = std::nullopt});
        }
    }
    return change;
}

std::vector<kafka::ConfigChange> to_request(const std::vector<SettingChange>& settings) {
    std::vector<kafka::ConfigChange> changes;
    for (const auto& setting : settings) {
        changes.push_back(
            {.name = setting.name,
             .operation = setting.to ? kafka::ConfigOperation::set : kafka::ConfigOperation::remove,
             .value = setting.to.value_or("")});
    }
    return changes;
}

Result<void> alter_topic(TopicClient& client, const std::string& topic, const TopicChange& change,
                         bool only_check) {
    if (!change.settings.empty()) {
        TRY_VOID(client.configure(topic, to_request(change.settings), only_check));
    }
    if (!change.adds_partitions()) {
        return {};
    }
    auto added = client.add_partitions(topic, change.partitions_to, only_check);
    if (!added && !only_check && !change.settings.empty()) {
        added.error().message += "; the new settings were already applied";
    }
    return added;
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
