// The rules for topics come from comparing LogConfig's definitions in Kafka 3.7 to 4.4; those for
// brokers are in common/document/keys.
#include "coordinator/plan/changes/version_check.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <optional>
#include <utility>

#include "common/base/text.hpp"
#include "common/document/config_keys.hpp"
#include "common/document/protocol_version.hpp"

namespace ballast::coordinator {
namespace {

using document::Document;

constexpr std::string_view kKafka4 = "4.0";
// From this version on, a broker exits when it loads a log with a smaller segment.bytes.
constexpr std::string_view kSegmentMinimumSince = "4.1";
constexpr std::int64_t kSegmentMinimum = std::int64_t{1} << 20U;
constexpr std::size_t kMostListed = 50;

// Kafka creates its internal topics with these values as their segment.bytes.
constexpr std::array<std::string_view, 3> kInternalSegmentKeys{
    "offsets.topic.segment.bytes", "transaction.state.log.segment.bytes",
    "share.coordinator.state.topic.segment.bytes"};

constexpr std::string_view kRemovedOAuthPackage =
    "org.apache.kafka.common.security.oauthbearer.secured.";

struct RemovedKey {
    std::string_view name;
    std::string_view instead;
};
constexpr std::array kTopicKeysRemovedIn4{
    RemovedKey{"message.downconversion.enable", ""}, RemovedKey{"message.format.version", ""},
    RemovedKey{"message.timestamp.difference.max.ms",
               "; message.timestamp.before.max.ms and message.timestamp.after.max.ms replace it"}};

bool is_small_segment(std::string_view value) {
    value = trim(value);
    value.remove_prefix(value.starts_with('+') ? 1 : 0);  // as Integer.parseInt reads it
    return parse_integer(value).value_or(kSegmentMinimum) < kSegmentMinimum;
}

void shorten(std::vector<std::string>& lines) {
    if (lines.size() > kMostListed) {
        const auto more = lines.size() - kMostListed;
        lines.resize(kMostListed);
        lines.push_back(fmt::format("{} more settings are not listed", more));
    }
}

class Checker {
  public:
    Checker(const Document& from, const Document& to)
        : from_(from), to_(to), step_(from.kafka.version, to.kafka.version) {}

    void check_static(const std::string& key, const std::string& value) {
        if (const auto advice = step_.broker_advice(key, value)) {
            result_.refusals.push_back(fmt::format(
                "kafka.config.{0} is {1}, which Kafka {2} does not accept ({3}). Change it first: "
                "ballast apply --set kafka.config.{0}=VALUE",
                key, value, to_.kafka.version, *advice));
        }
    }

    void check_dynamic(const kafka::DynamicConfig& config) {
        if (config.resource.type == kafka::ResourceType::topic) {
            check_topic(config);
        } else if (config.resource.type == kafka::ResourceType::broker) {
            check_broker(config);
        }
    }

    VersionCheck take() {
        shorten(result_.refusals);
        shorten(result_.notes);
        return std::move(result_);
    }

  private:
    const Document& from_;
    const Document& to_;
    VersionStep step_;
    VersionCheck result_;

    // A broker drops a dynamic value that it finds invalid, and runs with another one unnoticed.
    void check_broker(const kafka::DynamicConfig& config) {
        const auto advice = step_.broker_advice(config.name, config.value);
        if (!advice) {
            return;
        }
        const auto& broker = config.resource.name;
        // `ballast apply` keeps the settings that it changes without a restart as such defaults.
        const auto configured = from_.kafka.config.find(config.name);
        if (broker.empty() && configured != from_.kafka.config.end() &&
            configured->second == config.value) {
            const auto wanted = to_.kafka.config.find(config.name);
            if (wanted == to_.kafka.config.end() || wanted->second != config.value) {
                check_static(config.name, config.value);  // Otherwise it is reported already.
            }
            return;
        }
        result_.refusals.push_back(fmt::format(
            "{0} has the dynamic configuration {1}={2}, which Kafka {3} does not accept ({4}). "
            "Remove it first: ballast kafka configs --alter --entity-type brokers {5} "
            "--delete-config {1}",
            broker.empty() ? "the cluster" : "broker " + broker, config.name, config.value,
            to_.kafka.version, *advice,
            broker.empty() ? "--entity-default" : "--entity-name " + broker));
    }

    void check_topic(const kafka::DynamicConfig& config) {
        const auto& topic = config.resource.name;
        if (step_.is_fatal_in_topic(config.name, config.value)) {
            result_.refusals.push_back(fmt::format(
                "topic {0} has segment.bytes={1}, and brokers of Kafka {2} do not start with less "
                "than {3}. Raise it first: ballast topic alter {0} --config segment.bytes={3}",
                topic, config.value, to_.kafka.version, kSegmentMinimum));
        }
        if (const auto instead = step_.removed_from_topics(config.name)) {
            result_.notes.push_back(
                fmt::format("topic {0} sets {1}, which Kafka 4 no longer has{2}. Remove it before "
                            "the upgrade: ballast topic alter {0} --unset {1}",
                            topic, config.name, *instead));
        }
    }
};

}  // namespace

VersionStep::VersionStep(std::string_view from, std::string_view to)
    : from_(from), to_(to), old_keys_(Role::kafka, from), new_keys_(Role::kafka, to) {}

bool VersionStep::crosses(std::string_view minor) const {
    return document::is_older_minor(from_, minor) && !document::is_older_minor(to_, minor);
}

std::optional<std::string> VersionStep::broker_advice(const std::string& key,
                                                      const std::string& value) const {
    if (crosses(kSegmentMinimumSince) && std::ranges::count(kInternalSegmentKeys, key) > 0 &&
        is_small_segment(value)) {
        return fmt::format("use {} or more", kSegmentMinimum);
    }
    if (crosses(kKafka4) && key.ends_with(".class") &&
        trim(value).starts_with(kRemovedOAuthPackage)) {
        return "the class has moved to org.apache.kafka.common.security.oauthbearer";
    }
    const auto* const known = new_keys_.find(key);
    // The protocol version has rules of its own, and only the broker resolves ${...}.
    if (known == nullptr || known->type == "version" || value.contains("${")) {
        return std::nullopt;
    }
    const auto problem = new_keys_.problem_with(*known, value);
    const auto* const before = old_keys_.find(key);
    if (!problem || (before != nullptr && old_keys_.problem_with(*before, value))) {
        return std::nullopt;
    }
    return problem->hint;
}

bool VersionStep::is_fatal_in_topic(std::string_view key, std::string_view value) const {
    return key == "segment.bytes" && is_small_segment(value) && crosses(kSegmentMinimumSince);
}

std::optional<std::string_view> VersionStep::removed_from_topics(std::string_view key) const {
    const auto* const removed = std::ranges::find(kTopicKeysRemovedIn4, key, &RemovedKey::name);
    return removed != kTopicKeysRemovedIn4.end() && crosses(kKafka4)
               ? std::optional(removed->instead)
               : std::nullopt;
}

bool is_minor_upgrade(const Document& from, const Document& to) {
    return document::is_older_minor(from.kafka.version, to.kafka.version);
}

VersionCheck check_version_change(const Document& from, const Document& to,
                                  std::span<const kafka::DynamicConfig> dynamic) {
    if (document::minor_version(from.kafka.version) == document::minor_version(to.kafka.version)) {
        return {};
    }
    Checker checker(from, to);
    for (const auto& [key, value] : to.kafka.config) {
        checker.check_static(key, value);
    }
    for (const auto& config : dynamic) {
        checker.check_dynamic(config);
    }
    return checker.take();
}

bool is_finalized_beyond(std::span<const kafka::FeatureLevel> levels, const Document& to) {
    const auto supported = kafka::release_levels(document::minor_version(to.kafka.version));
    return levels.empty() || !kafka::levels_above(levels, supported).empty();
}

}  // namespace ballast::coordinator
