// Checks a cluster's configuration against the Kafka version that it is about to run. Pure.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "common/document/document.hpp"
#include "common/kafka/dynamic_config.hpp"
#include "common/kafka/features.hpp"

namespace ballast::coordinator {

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
