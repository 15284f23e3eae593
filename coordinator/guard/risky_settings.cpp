#include "coordinator/guard/risky_settings.hpp"

#include <algorithm>
#include <array>
#include <limits>

#include "common/base/setting_value.hpp"
#include "common/base/text.hpp"

namespace ballast::guard {
namespace {

constexpr auto kUnlimited = std::numeric_limits<std::int64_t>::max();

// The comparisons get canonical values, and this text in place of an unknown one.
constexpr const char* kUnknown = "?";

bool lowers(std::string_view from, std::string_view to) {
    return parse_integer(to).value_or(-1) < parse_integer(from).value_or(kUnlimited);
}

// A negative limit is no limit.
bool lowers_limit(std::string_view from, std::string_view to) {
    const auto is_off = [](std::string_view value) { return parse_integer(value).value_or(0) < 0; };
    return !is_off(to) && lowers(is_off(from) ? kUnknown : from, to);
}

bool adds_policy(std::string_view from, std::string_view to) {
    const auto before = split(from, ',');
    return to == kUnknown || std::ranges::any_of(split(to, ','), [&](std::string_view policy) {
               return !policy.empty() && std::ranges::count(before, policy) == 0;
           });
}

bool turns_on(std::string_view from, std::string_view to) {
    return to != "false" && from != "true";
}

bool turns_off(std::string_view from, std::string_view to) {
    return to != "true" && from != "false";
}

bool starts_later(std::string_view from, std::string_view to) {
    return to != "earliest" && from != "latest" && from != to;
}

bool clears(std::string_view from, std::string_view to) {
    return !from.empty() && (to.empty() || to == kUnknown);
}

struct RiskySetting {
    std::string_view topic_key;  // or that of a group
    std::string_view broker_key;
    bool (*loses)(std::string_view from, std::string_view to);
    std::string_view risk;
    // Without a default, every change of the key in the cluster configuration is risky, because a
    // synonym or a dynamic value can be the effective one.
    const char* broker_default = nullptr;
};

constexpr std::string_view kExpires =
    "records older than that are deleted, each segment once its newest record has expired";
constexpr std::string_view kCompactsSooner =
    "compaction removes the earlier records of a key sooner";
constexpr std::string_view kDropsRemote = "the records in tiered storage can be deleted";
constexpr std::string_view kIndexRetention = "remote.log.metadata.topic.retention.ms";

constexpr auto kRiskySettings = std::to_array<RiskySetting>({
    {"retention.ms", "log.retention.ms", lowers_limit, kExpires},
    {"", "log.retention.minutes", lowers_limit, kExpires},
    {"", "log.retention.hours", lowers_limit, kExpires},
    {"retention.bytes", "log.retention.bytes", lowers_limit,
     "the oldest records of partitions larger than that are deleted within minutes"},
    {"cleanup.policy", "log.cleanup.policy", adds_policy,
     "records that were retained until now are deleted: `delete` removes those past the "
     "retention limit, and `compact` removes all but the latest record of each key"},
    {"unclean.leader.election.enable", "unclean.leader.election.enable", turns_on,
     "acknowledged records are lost when a replica that is out of sync becomes the leader"},
    {"min.insync.replicas", "min.insync.replicas", lowers,
     "records are acknowledged by fewer replicas, and are lost if those replicas fail"},
    {"file.delete.delay.ms", "log.segment.delete.delay.ms", lowers,
     "deleted segments are removed from the disk sooner, which leaves less time to recover them"},
    {"delete.retention.ms", "log.cleaner.delete.retention.ms", lowers,
     "tombstones are removed sooner, so a slow consumer can miss deletions", "86400000"},
    {"min.compaction.lag.ms", "log.cleaner.min.compaction.lag.ms", lowers, kCompactsSooner, "0"},
    {"max.compaction.lag.ms", "log.cleaner.max.compaction.lag.ms", lowers, kCompactsSooner,
     "9223372036854775807"},
    {"", "offsets.retention.minutes", lowers, "the committed offsets of idle groups expire sooner",
     "10080"},
    {"", kIndexRetention, lowers_limit,
     "records in tiered storage are lost when their index in __remote_log_metadata expires", "-1"},
    {"", "remote.log.storage.system.enable", turns_off,
     "tiered topics lose all records that are only in tiered storage, and enabling it again does "
     "not bring them back",
     "false"},
    {"remote.storage.enable", "", turns_off, kDropsRemote},
    {"remote.log.delete.on.disable", "", turns_on, kDropsRemote},
    {"share.delivery.count.limit", "group.share.delivery.count.limit", lowers,
     "a record that consumers keep releasing is given up after fewer attempts", "5"},
    {"share.auto.offset.reset", "", starts_later,
     "the group skips the existing records of partitions that it has not read yet"},
    {"errors.deadletterqueue.topic.name", "", clears,
     "records that the group gives up no longer go to a dead letter topic"},
    {"errors.deadletterqueue.group.enable", "", turns_off,
     "records that share groups give up no longer go to this dead letter topic"},
    {"errors.deadletterqueue.copy.record.enable", "", turns_off,
     "the dead letter topic gets only the headers that describe a record that the group gives up, "
     "without its key and value"},
});

// The last word of a plugin's key that says where its segments are, such as `s3.bucket.name`.
constexpr auto kPlaceWords =
    std::to_array<std::string_view>({"account", "backend", "base", "bucket", "container", "dir",
                                     "directory", "endpoint", "prefix", "root", "uri"});
constexpr auto kFillerWords = std::to_array<std::string_view>({"class", "name", "path", "url"});
// Keys with these words name other places.
constexpr auto kOtherPlaces = std::to_array<std::string_view>(
    {"cache", "credential", "metric", "proxy", "temp", "tmp", "token"});

}  // namespace

std::string_view setting_risk(std::string_view key, const SettingValue& from,
                              const SettingValue& to) {
    const auto* const row = std::ranges::find_if(kRiskySettings, [&](const RiskySetting& one) {
        return !key.empty() && (one.topic_key == key || one.broker_key == key);
    });
    return row != kRiskySettings.end() && row->loses(canonical_setting(from.value_or(kUnknown)),
                                                     canonical_setting(to.value_or(kUnknown)))
               ? row->risk
               : "";
}

std::string_view configuration_risk(std::string_view key, const SettingValue& from,
                                    const SettingValue& to) {
    // This key has a prefix, which is rlmm.config. unless the configuration names another one.
    key = key.ends_with(kIndexRetention) ? kIndexRetention : key;
    const auto* const row = std::ranges::find(kRiskySettings, key, &RiskySetting::broker_key);
    if (row == kRiskySettings.end()) {
        return "";
    }
    const auto* const unset = row->broker_default;
    return unset == nullptr ? row->risk
                            : setting_risk(key, from.value_or(unset), to.value_or(unset));
}

bool names_remote_place(std::string_view plugin_key) {
    auto key = to_lower(plugin_key);
    std::ranges::replace_if(key, [](char c) { return c == '_' || c == '-'; }, '.');
    auto words = split(key, '.');
    while (!words.empty() && std::ranges::count(kFillerWords, words.back()) > 0) {
        words.pop_back();
    }
    // A key of filler words alone, such as `path`, can only be about the store.
    return std::ranges::none_of(kOtherPlaces, [&](auto word) { return key.contains(word); }) &&
           (words.empty() || words.back() == "storage" ||
            std::ranges::any_of(kPlaceWords, [&](auto word) {
                return words.back() == word || words.back() == std::string(word) + "name";
            }));
}

}  // namespace ballast::guard
