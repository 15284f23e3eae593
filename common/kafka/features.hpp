// Feature levels of a cluster without ZooKeeper, and UpdateFeatures (key 57), version 1. Pure.
#pragma once

#include <chrono>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.hpp"

namespace ballast::kafka {

struct FeatureLevel {
    std::string name;  // "metadata.version"
    std::int16_t level = 0;

    bool operator==(const FeatureLevel&) const = default;
};

// It changes who may be elected, and where min.insync.replicas is kept.
inline constexpr std::string_view kEligibleLeaders = "eligible.leader.replicas.version";

inline constexpr std::string_view kMetadataVersion = "metadata.version";
// The lowest metadata.version with each ability. A ZooKeeper cluster has the level 0.
inline constexpr std::int16_t kRegistersControllers = 15;
inline constexpr std::int16_t kCordonsLogDirs = 30;
inline constexpr std::int16_t kMatchesAddressRanges = 32;
inline constexpr std::int16_t kUnregistersControllers = 33;

// Of a new cluster of this minor version ("4.2"); first metadata.version, which others depend on.
std::vector<FeatureLevel> release_levels(std::string_view minor);
inline constexpr std::string_view kNewestRelease = "4.4";  // that these functions know
// The minor version of a node that supports these levels. It is empty for a broker that uses
// ZooKeeper, and for a release after the newest one.
std::string release_of(std::span<const FeatureLevel> supported);
// 0 where it is not among them.
std::int16_t level_of(std::span<const FeatureLevel> levels, std::string_view feature);
// Those of `levels` that are higher than in `others`; without kraft.version, which is 1 from birth.
std::vector<FeatureLevel> levels_above(std::span<const FeatureLevel> levels,
                                       std::span<const FeatureLevel> others);

std::string encode_raise_feature(const FeatureLevel& feature, std::chrono::milliseconds timeout);
// Errors: invalid; refused, with Kafka's words.
Result<void> decode_update_features(std::string_view body);

}  // namespace ballast::kafka
