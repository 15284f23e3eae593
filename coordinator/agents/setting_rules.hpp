// What a broker's answers say of settings that it may take while it runs. Pure.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/kafka/describe_configs.hpp"
#include "coordinator/plan/changes/broker_setting.hpp"

namespace ballast::coordinator {

// Whether `own` has this setting with a value that Kafka reads as the same.
bool is_own(const BrokerSettings& own, const BrokerSetting& setting);

// The cluster-wide dynamic value; empty if there is none.
std::optional<std::string> cluster_value(const std::vector<kafka::ConfigEntry>& entries,
                                         std::string_view name);
// The value in the broker's file, or Kafka's default; empty if the broker did not report the key.
std::optional<std::string> file_value(const std::vector<kafka::ConfigEntry>& entries,
                                      std::string_view name);

// Kafka changes some settings under another name only: log.retention.hours as log.retention.ms.
BrokerSetting as_kafka_takes_it(const BrokerSetting& setting);

// Of one that Kafka has not been asked to take yet; `own` are those that Ballast has set.
SettingVerdict judge_setting(const BrokerSetting& wanted,
                             const std::vector<kafka::ConfigEntry>& entries,
                             const BrokerSettings& own);

// The same, or as far as the broker that told these can go at once: Kafka at most doubles or halves
// its pools of threads.
BrokerSettings next_step(BrokerSettings settings, const std::vector<kafka::ConfigEntry>& entries);

// The value with which one broker can try the setting. For a removal, that is its static value.
std::optional<std::string> trial_value(const BrokerSetting& setting,
                                       const std::vector<kafka::ConfigEntry>& entries);
bool has_override(const std::vector<kafka::ConfigEntry>& entries, std::string_view name);
// Removes the broker's own override, or takes its thread pool one step closer to that.
BrokerSetting next_withdrawal(const std::string& name,
                              const std::vector<kafka::ConfigEntry>& entries);

// After Kafka refused to take it, by its words.
SettingVerdict judge_refusal(SettingVerdict verdict, std::string_view message);

// The broker that told these works by all of them.
bool is_in_force(const BrokerSettings& settings, const std::vector<kafka::ConfigEntry>& entries);

// Those of `own` that are still above the brokers' files as Ballast set them.
BrokerSettings still_set(const BrokerSettings& own, const std::vector<kafka::ConfigEntry>& entries);

// What `node` was given by hand, and what all brokers were, as its own entries tell.
std::vector<SettingDrift> find_drift(const std::string& node,
                                     const std::vector<kafka::ConfigEntry>& entries,
                                     const BrokerSettings& documented, const BrokerSettings& own);

}  // namespace ballast::coordinator
