#include "coordinator/agents/setting_rules.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>
#include <iterator>
#include <limits>

#include "common/base/text.hpp"

namespace ballast::coordinator {
namespace {

using kafka::ConfigEntry;
using kafka::ConfigSource;

// Kafka 3.9, LogConfig: the coarse names are read at a start only.
struct OtherName {
    std::string_view coarse;
    std::string_view fine;
    std::int64_t factor;
};
constexpr std::int64_t kMinute = 60'000;
constexpr std::int64_t kHour = 60 * kMinute;
constexpr std::array<OtherName, 4> kOtherNames{{
    {"log.retention.hours", "log.retention.ms", kHour},
    {"log.retention.minutes", "log.retention.ms", kMinute},
    {"log.roll.hours", "log.roll.ms", kHour},
    {"log.roll.jitter.hours", "log.roll.jitter.ms", kHour},
}};

// DynamicThreadPool and LogCleaner.
constexpr std::array<std::string_view, 6> kPools{
    "background.threads",  "log.cleaner.threads",  "num.io.threads",
    "num.network.threads", "num.replica.fetchers", "num.recovery.threads.per.data.dir"};

const ConfigEntry* find_entry(const std::vector<ConfigEntry>& entries, std::string_view name) {
    const auto found = std::ranges::find(entries, name, &ConfigEntry::name);
    return found == entries.end() ? nullptr : &*found;
}

const kafka::ConfigSynonym* find_source(const ConfigEntry& entry, ConfigSource source) {
    const auto found = std::ranges::find(entry.synonyms, source, &kafka::ConfigSynonym::source);
    return found == entry.synonyms.end() ? nullptr : &*found;
}

// Or Kafka's default: what counts once nobody overrides it.
std::string value_in_file(const ConfigEntry& entry) {
    const auto found = std::ranges::find_if(entry.synonyms, [](const auto& synonym) {
        return synonym.source == ConfigSource::static_broker ||
               synonym.source == ConfigSource::built_in;
    });
    return found == entry.synonyms.end() ? "" : found->value.value_or("");
}

std::optional<double> number_in(std::string_view text) {
    double number = 0;
    const auto read = std::from_chars(text.data(), text.data() + text.size(), number);
    return read.ec == std::errc{} && read.ptr == text.data() + text.size() ? std::optional(number)
                                                                           : std::nullopt;
}

// As Kafka reads them: 1 is 1.0, lists have no spaces, booleans no capitals.
bool is_same(std::string_view left, std::string_view right) {
    const auto one = number_in(left);
    const auto other = number_in(right);
    if (one && other) {
        return std::abs(*one - *other) <= std::numeric_limits<double>::epsilon() * std::abs(*one);
    }
    const auto plain = [](std::string_view text) {
        auto out = to_lower(text);
        std::erase(out, ' ');
        return out;
    };
    return plain(left) == plain(right);
}

// What somebody other than Ballast gave to running brokers.
struct GivenByHand {
    std::string value;
    bool to_one = false;  // broker, which counts more than what all were given
};

std::optional<GivenByHand> given_by_hand(const ConfigEntry& entry, const BrokerSettings& own) {
    const auto* const one = find_source(entry, ConfigSource::dynamic_broker);
    const auto* const all = find_source(entry, ConfigSource::dynamic_broker_default);
    const auto* const given = one != nullptr ? one : all;
    if (given == nullptr || (one == nullptr && is_own(own, {entry.name, given->value}))) {
        return std::nullopt;
    }
    return GivenByHand{.value = given->value.value_or("(hidden)"), .to_one = one != nullptr};
}

// Returns the value that was set by hand, unless all brokers have just the wanted one.
std::optional<std::string> drift_from(const BrokerSetting& wanted, const ConfigEntry& entry,
                                      const BrokerSettings& own) {
    const auto given = given_by_hand(entry, own);
    if (!given || (!given->to_one && wanted.value && is_same(*wanted.value, given->value))) {
        return std::nullopt;
    }
    return given->value;
}

}  // namespace

bool is_own(const BrokerSettings& own, const BrokerSetting& setting) {
    return std::ranges::any_of(own, [&](const BrokerSetting& known) {
        return known.name == setting.name && known.value && setting.value &&
               is_same(*known.value, *setting.value);
    });
}

std::optional<std::string> cluster_value(const std::vector<ConfigEntry>& entries,
                                         std::string_view name) {
    const auto* const entry = find_entry(entries, name);
    const auto* const set =
        entry == nullptr ? nullptr : find_source(*entry, ConfigSource::dynamic_broker_default);
    return set == nullptr ? std::nullopt : set->value;
}

std::optional<std::string> file_value(const std::vector<ConfigEntry>& entries,
                                      std::string_view name) {
    const auto* const entry = find_entry(entries, name);
    return entry == nullptr ? std::nullopt : std::optional(value_in_file(*entry));
}

BrokerSetting as_kafka_takes_it(const BrokerSetting& setting) {
    const auto* const other = std::ranges::find(kOtherNames, setting.name, &OtherName::coarse);
    if (other == kOtherNames.end()) {
        return setting;
    }
    BrokerSetting fine{.name = std::string(other->fine), .value = std::nullopt};
    if (setting.value) {
        const auto count = parse_integer(*setting.value);
        if (!count || *count > std::numeric_limits<std::int64_t>::max() / other->factor) {
            return setting;
        }
        fine.value = std::to_string(*count < 0 ? *count : *count * other->factor);  // -1: for ever
    }
    return fine;
}

SettingVerdict judge_setting(const BrokerSetting& wanted, const std::vector<ConfigEntry>& entries,
                             const BrokerSettings& own) {
    SettingVerdict verdict{.key = wanted.name, .setting = as_kafka_takes_it(wanted), .why = {}};
    const auto* const entry = find_entry(entries, verdict.setting.name);
    if (entry == nullptr) {
        return verdict;
    }
    verdict.drift = drift_from(verdict.setting, *entry, own);
    // Without a value the broker's file counts, and that is of its last start.
    const bool has_way_back = verdict.setting.value.has_value() ||
                              find_source(*entry, ConfigSource::static_broker) == nullptr;
    const bool is_text = !verdict.setting.value || !verdict.setting.value->contains("${");
    // In a file the finer name counts more than the one that the document has.
    const bool is_hidden =
        verdict.setting.name != wanted.name &&
        std::ranges::any_of(entry->synonyms, [&](const kafka::ConfigSynonym& synonym) {
            return synonym.source == ConfigSource::static_broker &&
                   synonym.name == verdict.setting.name;
        });
    if (!entry->read_only && !entry->sensitive && has_way_back && is_text && !is_hidden) {
        verdict.result = SettingClass::live;
    }
    return verdict;
}

BrokerSettings next_step(BrokerSettings settings, const std::vector<ConfigEntry>& entries) {
    for (auto& setting : settings) {
        const auto* const entry = find_entry(entries, setting.name);
        if (std::ranges::find(kPools, setting.name) == kPools.end() || entry == nullptr) {
            continue;
        }
        const auto wanted = parse_integer(setting.value.value_or(value_in_file(*entry)));
        const auto present = parse_integer(entry->value.value_or(""));
        if (!wanted || *wanted <= 0 || !present || *present <= 0) {
            continue;
        }
        const auto step = std::clamp(*wanted, (*present + 1) / 2, *present * 2);
        if (step != *wanted) {
            setting.value = std::to_string(step);
        }
    }
    return settings;
}

std::optional<std::string> trial_value(const BrokerSetting& setting,
                                       const std::vector<ConfigEntry>& entries) {
    // The KRaft controllers act on these two, and they read only the cluster-wide value.
    if (setting.name == "min.insync.replicas" || setting.name == "unclean.leader.election.enable") {
        return std::nullopt;
    }
    const auto* const entry = find_entry(entries, setting.name);
    if (entry == nullptr || entry->read_only || entry->sensitive) {
        return std::nullopt;
    }
    if (setting.value) {
        return setting.value->contains("${") ? std::nullopt : setting.value;
    }
    const auto* const in_file = find_source(*entry, ConfigSource::static_broker);
    const auto* const fallback =
        in_file != nullptr ? in_file : find_source(*entry, ConfigSource::built_in);
    // A synonym has another unit.
    return fallback != nullptr && fallback->name == setting.name ? fallback->value : std::nullopt;
}

bool has_override(const std::vector<ConfigEntry>& entries, std::string_view name) {
    const auto* const entry = find_entry(entries, name);
    return entry != nullptr && find_source(*entry, ConfigSource::dynamic_broker) != nullptr;
}

BrokerSetting next_withdrawal(const std::string& name, const std::vector<ConfigEntry>& entries) {
    const BrokerSetting target{.name = name, .value = cluster_value(entries, name)};
    auto step = next_step({target}, entries).front();
    return step == target || !has_override(entries, name) ? BrokerSetting{.name = name} : step;
}

SettingVerdict judge_refusal(SettingVerdict verdict, std::string_view message) {
    // DynamicBrokerConfig's words for a setting that it takes of no one, or of single brokers.
    if (message.contains("Cannot update these configs")) {
        verdict.result = SettingClass::restart;
        return verdict;
    }
    verdict.result = SettingClass::refused;
    verdict.why = fmt::format("Kafka rejects {}: {}", verdict.key, message);
    return verdict;
}

bool is_in_force(const BrokerSettings& settings, const std::vector<ConfigEntry>& entries) {
    return std::ranges::all_of(settings, [&](const BrokerSetting& setting) {
        const auto* const entry = find_entry(entries, setting.name);
        if (entry == nullptr) {
            return false;
        }
        return setting.value ? entry->value && is_same(*entry->value, *setting.value)
                             : find_source(*entry, ConfigSource::dynamic_broker_default) == nullptr;
    });
}

std::vector<SettingDrift> find_drift(const std::string& node,
                                     const std::vector<ConfigEntry>& entries,
                                     const BrokerSettings& documented, const BrokerSettings& own) {
    BrokerSettings said;
    std::ranges::transform(documented, std::back_inserter(said), as_kafka_takes_it);
    std::vector<SettingDrift> found;
    for (const auto& entry : entries) {
        const auto given = given_by_hand(entry, own);
        const auto wanted = std::ranges::find(said, entry.name, &BrokerSetting::name);
        const auto value = wanted == said.end() ? std::nullopt : wanted->value;
        if (given && !(value && is_same(*value, given->value))) {
            found.push_back({.node = given->to_one ? node : "",
                             .name = entry.name,
                             .value = given->value,
                             .document = value.value_or("")});
        }
    }
    return found;
}

BrokerSettings still_set(const BrokerSettings& own, const std::vector<ConfigEntry>& entries) {
    BrokerSettings found;
    for (const auto& entry : entries) {
        const auto* const set = find_source(entry, ConfigSource::dynamic_broker_default);
        if (set != nullptr && is_own(own, {entry.name, set->value})) {
            found.push_back({.name = entry.name, .value = std::nullopt});
        }
    }
    return found;
}

}  // namespace ballast::coordinator
