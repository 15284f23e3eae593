// Checks a cluster's configuration against the Kafka version that it is about to run. Pure.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "common/document/config_keys.hpp"
#include "common/document/document.hpp"
#include "common/kafka/dynamic_config.hpp"
#include "common/kafka/features.hpp"

namespace ballast::coordinator {

// What one Kafka version refuses or ignores although an earlier one accepts it. `doctor` and every
// kind of upgrade judge settings by this.
class VersionStep {
  public:
    VersionStep(std::string_view from, std::string_view to);

    // What would be right, if the new version refuses this value of a broker.
    std::optional<std::string> broker_advice(const std::string& key,
                                             const std::string& value) const;
    // Brokers of the new version exit if a topic has such a value.
    bool is_fatal_in_topic(std::string_view key, std::string_view value) const;
    // If the new version drops this key of a topic, the words about its successor, which may be
    // empty.
    std::optional<std::string_view> removed_from_topics(std::string_view key) const;

  private:
    std::string from_;
    std::string to_;
    document::ConfigKeys old_keys_;
    document::ConfigKeys new_keys_;

    bool crosses(std::string_view minor) const;
};
// Each entry names the setting and the command that fixes it.
struct VersionCheck {
    std::vector<std::string> refusals;
    std::vector<std::string> notes;  // the new version starts, but ignores these settings
};

// True if `to` has a later minor version of Kafka than `from`.
bool is_minor_upgrade(const document::Document& from, const document::Document& to);

// Reports only what the version of `from` accepts, so the result is empty within a minor version.
VersionCheck check_version_change(const document::Document& from, const document::Document& to,
                                  std::span<const kafka::DynamicConfig> dynamic);

// True if the Kafka of `to` cannot read metadata of these feature levels, or they are unknown.
bool is_finalized_beyond(std::span<const kafka::FeatureLevel> levels, const document::Document& to);

}  // namespace ballast::coordinator
