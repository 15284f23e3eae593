#include "coordinator/mirror/copy_settings.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "common/base/setting_value.hpp"
#include "common/base/text.hpp"
#include "common/base/units.hpp"

namespace ballast::mirror {
namespace {

constexpr const char* kTimestampType = "message.timestamp.type";
constexpr const char* kOldTimestampLimit = "message.timestamp.difference.max.ms";
constexpr const char* kMessageBytes = "max.message.bytes";
constexpr const char* kCompression = "compression.type";
constexpr const char* kSegmentBytes = "segment.bytes";
constexpr const char* kRetentionBytes = "retention.bytes";
constexpr const char* kDefaultFactor = "default.replication.factor";
constexpr std::array kTimestampLimits{"message.timestamp.before.max.ms",
                                      "message.timestamp.after.max.ms"};
// Applications rely on these, so they are copied even if the topic inherits them.
constexpr std::array kEffectiveSettings{
    "cleanup.policy",      "retention.ms",          kRetentionBytes,        kMessageBytes,
    "delete.retention.ms", "min.compaction.lag.ms", "max.compaction.lag.ms"};
// This is MirrorMaker's max.request.size.
constexpr std::int64_t kLargestCopiedBatch = 32 * kMebi;

std::int64_t number_in(const TopicSettings& settings, const std::string& key,
                       std::int64_t fallback) {
    const auto number = parse_integer(trim(settings.value(key))).value_or(-1);
    return number < 0 ? fallback : number;
}

bool is_always_planned(std::string_view key) {
    return key == kTimestampType || key == kOldTimestampLimit ||
           std::ranges::count(kTimestampLimits, key) > 0 ||
           std::ranges::count(kEffectiveSettings, key) > 0;
}

// Throttles name the source's brokers, and tiering needs its remote storage.
bool belongs_to_source(const std::string& key, const CopyFacts& facts) {
    const auto factor = number_in({facts.target_defaults}, kDefaultFactor, kUnlimited);
    return key.ends_with(".throttled.replicas") || key.starts_with("remote.") ||
           key.starts_with("local.retention.") ||
           (key == kMinIsrKey && number_in(facts.source, key, 1) > factor);
}

// Before Kafka 3.6, one setting limits both directions, and until 4.0 it is their default.
std::int64_t timestamp_limit(const TopicSettings& source, const char* key) {
    const auto limit = number_in(source, key, kUnlimited);
    return limit == kUnlimited ? number_in(source, kOldTimestampLimit, kUnlimited) : limit;
}

// Kafka deletes whole segments, so the source holds up to one more than its limit. The quarter is
// for batches that compress less well than the original ones.
std::int64_t raised_retention(const TopicSettings& source) {
    constexpr std::int64_t kLargest = kUnlimited / 4;
    const auto held = std::min(cleanup_of(source).bytes, kLargest) +
                      std::min(number_in(source, kSegmentBytes, kGibi), kLargest);
    return held + held / 4;
}

// MirrorMaker writes lz4, which can be several times larger than gzip or zstd. Every client can
// read gzip.
std::string codec_for_copy(const CopyFacts& facts) {
    const bool is_limited = cleanup_of(facts.source).bytes != kUnlimited;
    const auto codec = facts.codec.value_or(is_limited ? kafka::Codec::gzip : kafka::Codec::none);
    return codec == kafka::Codec::gzip ? "gzip" : codec == kafka::Codec::zstd ? "zstd" : "";
}

}  // namespace

std::string TopicSettings::value(const std::string& key) const {
    const auto found = effective.find(key);
    return found == effective.end() ? "" : found->second;
}

std::vector<std::string> cleanup_keys() {
    return {"cleanup.policy", "retention.ms", kRetentionBytes, "delete.retention.ms"};
}

Cleanup cleanup_of(const TopicSettings& settings) {
    const auto policy = settings.value("cleanup.policy");
    const bool deletes = policy.contains("delete");
    return {.compacts = policy.contains("compact"),
            .ms = deletes ? number_in(settings, "retention.ms", kUnlimited) : kUnlimited,
            .bytes = deletes ? number_in(settings, kRetentionBytes, kUnlimited) : kUnlimited,
            .tombstone_ms = number_in(settings, "delete.retention.ms", 0)};
}

std::vector<std::string> target_default_keys() {
    return {kDefaultFactor, std::string("log.") + kTimestampLimits[0],
            std::string("log.") + kTimestampLimits[1]};
}

Settings optional_settings(const CopyFacts& facts) {
    Settings optional;
    for (const auto& key : facts.source.own) {
        if (!is_always_planned(key) && !belongs_to_source(key, facts)) {
            optional[key] = facts.source.value(key);
        }
    }
    return optional;
}

CopySettings plan_copy(const CopyFacts& facts) {
    const auto& source = facts.source;
    CopySettings copy{.created = optional_settings(facts)};
    std::erase_if(copy.created,
                  [&](const auto& entry) { return facts.rejected.contains(entry.first); });
    for (const auto& key : source.own) {
        if (!is_always_planned(key) && !copy.created.contains(key)) {
            copy.left_out.push_back(key + "=" + source.value(key));
        }
    }
    for (const auto* const key : kEffectiveSettings) {
        if (!source.value(key).empty()) {
            copy.created[key] = source.value(key);
        }
    }
    // An empty policy keeps every record, and older versions of Kafka cannot express it.
    if (const auto policy = source.effective.find("cleanup.policy");
        policy != source.effective.end() && trim(policy->second).empty()) {
        copy.created[policy->first] = "delete";
        copy.created["retention.ms"] = copy.created[kRetentionBytes] = "-1";
    }
    if (cleanup_of(source).bytes != kUnlimited) {
        copy.created[kRetentionBytes] = std::to_string(raised_retention(source));
    }
    const auto defer = [&](const char* key, const std::string& during) {
        if (auto after = std::exchange(copy.created[key], during); after != during) {
            copy.deferred[key] = {.during = during, .after = std::move(after)};
        }
    };
    copy.created[kTimestampType] = source.value(kTimestampType) == "LogAppendTime"
                                       ? source.value(kTimestampType)
                                       : "CreateTime";
    defer(kTimestampType, "CreateTime");
    for (const auto* const key : kTimestampLimits) {
        const auto limit = timestamp_limit(source, key);
        const auto inherited = number_in({facts.target_defaults}, std::string("log.") + key, -1);
        copy.created[key] = std::to_string(kUnlimited);
        copy.deferred[key] = {.during = copy.created[key],
                              .after = limit == inherited ? "" : std::to_string(limit)};
    }
    if (number_in(source, kMessageBytes, 0) < kLargestCopiedBatch) {
        defer(kMessageBytes, std::to_string(kLargestCopiedBatch));
    }
    // A batch must fit into a segment.
    if (number_in({copy.created}, kSegmentBytes, kUnlimited) < kLargestCopiedBatch) {
        const auto largest = std::min(number_in(source, kMessageBytes, 0), kLargestCopiedBatch);
        defer(kSegmentBytes,
              std::to_string(std::max(number_in(source, kSegmentBytes, 0), largest + kMebi)));
    }
    const auto own = copy.created.find(kCompression);
    if (const auto codec = codec_for_copy(facts);
        !codec.empty() && (own == copy.created.end() || own->second == "producer")) {
        defer(kCompression, codec);
    }
    return copy;
}

std::vector<std::string> missing_settings(const CopyFacts& facts, const TopicSettings& existing) {
    auto copy = plan_copy(facts);
    std::vector<std::string> missing;
    for (const auto& [key, during] : copy.created) {
        const auto deferred = copy.deferred.find(key);
        auto wanted = deferred == copy.deferred.end() ? during : deferred->second.after;
        const auto present = existing.value(key);
        bool differs = !wanted.empty() && canonical_setting(present) != canonical_setting(wanted);
        if (std::ranges::count(kTimestampLimits, key) > 0) {
            const auto limit = timestamp_limit(facts.source, key.c_str());
            differs = number_in(existing, key, kUnlimited) < limit;
            wanted = std::to_string(limit);
        }
        if (differs && !present.empty() && key != kTimestampType) {
            missing.push_back(fmt::format("{}={}", key, wanted));
        }
    }
    return missing;
}

bool has_lifted_limits(const TopicSettings& existing) {
    return std::ranges::all_of(kTimestampLimits, [&](const char* key) {
        return existing.own.contains(key) && existing.value(key) == std::to_string(kUnlimited);
    });
}

DeferredSettings renew_deferred(const MirroredTopic& topic, const CopyFacts& facts) {
    auto deferred = deferred_settings(topic);
    deferred.erase(kTimestampType);  // `has_append_time` decides it.
    const auto copy = plan_copy(facts);
    for (auto& [key, setting] : deferred) {
        if (key != kSegmentBytes && copy.deferred.contains(key)) {
            setting.after = copy.deferred.at(key).after;
        } else if (key != kSegmentBytes && copy.created.contains(key)) {
            setting.after = copy.created.at(key);
        }
    }
    return deferred;
}

DeferredSettings deferred_settings(const MirroredTopic& topic) {
    auto deferred = topic.deferred;
    for (const auto* const key : kTimestampLimits) {
        if (topic.is_created) {
            deferred.insert({key, {.during = std::to_string(kUnlimited), .after = ""}});
        }
    }
    if (topic.has_append_time) {
        deferred[kTimestampType] = {.during = "CreateTime", .after = "LogAppendTime"};
    }
    return deferred;
}

}  // namespace ballast::mirror
