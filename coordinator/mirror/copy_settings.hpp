// The settings of a copied topic, while the mirror copies and after the switch. Pure.
#pragma once

#include <set>

#include "common/kafka/decompress.hpp"
#include "coordinator/mirror/mirror_state.hpp"

namespace ballast::mirror {

using Settings = std::map<std::string, std::string>;

struct TopicSettings {
    Settings effective = {};
    std::set<std::string> own = {};  // These are set on the topic itself.

    // It is empty if the cluster has no such setting.
    std::string value(const std::string& key) const;
};

inline constexpr std::int64_t kUnlimited = INT64_MAX;
inline constexpr const char* kTieredKey = "remote.storage.enable";
inline constexpr const char* kMinIsrKey = "min.insync.replicas";

// How a topic removes records.
struct Cleanup {
    bool compacts = false;
    std::int64_t ms = kUnlimited;
    std::int64_t bytes = kUnlimited;
    std::int64_t tombstone_ms = kUnlimited;
};
std::vector<std::string> cleanup_keys();
Cleanup cleanup_of(const TopicSettings& settings);

// plan_copy() needs these settings of a target broker.
std::vector<std::string> target_default_keys();

struct CopyFacts {
    TopicSettings source;
    Settings target_defaults = {};
    // The producers' codec is unknown if the topic is empty.
    std::optional<kafka::Codec> codec = {};
    std::set<std::string> rejected = {};  // The target does not accept the value of these keys.
};

struct CopySettings {
    Settings created = {};
    DeferredSettings deferred = {};
    std::vector<std::string> left_out = {};  // Each is "key=value".
};

// Returns the topic's own settings that the target may or may not accept.
Settings optional_settings(const CopyFacts& facts);
CopySettings plan_copy(const CopyFacts& facts);

// A topic that exists keeps its settings, because it may be declared. Returns as "key=value" what
// it would need to behave like a copy that the mirror creates.
std::vector<std::string> missing_settings(const CopyFacts& facts, const TopicSettings& existing);
// Whether an interrupted `create` has made this topic.
bool has_lifted_limits(const TopicSettings& existing);

// Returns what a repeated `create` stores: the values after the switch follow the source.
DeferredSettings renew_deferred(const MirroredTopic& topic, const CopyFacts& facts);
// It includes what the record of 0.3.0 only implies.
DeferredSettings deferred_settings(const MirroredTopic& topic);

}  // namespace ballast::mirror
