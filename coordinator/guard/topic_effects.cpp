// The effects of changes to topics, and to the broker settings that topics inherit.
#include <fmt/format.h>

#include <algorithm>

#include "common/base/plural.hpp"
#include "common/base/setting_value.hpp"
#include "common/base/text.hpp"
#include "coordinator/guard/changes.hpp"
#include "coordinator/guard/risky_settings.hpp"
#include "coordinator/inventory/inventory_changes.hpp"

namespace ballast::guard {
namespace {

Effect with_outcome(Effect effect, EffectKind kind, std::string message) {
    effect.kind = kind;
    effect.message = std::move(message);
    return effect;
}

// Kafka caps the minimum at the number of replicas, so only a lagging partition can fall below it.
// Returns an empty text if none does. An unknown value counts as the worst one.
std::string why_writes_fail(const std::string& before, const std::string& after,
                            const std::vector<LaggingPartition>& lagging) {
    const auto from = parse_integer(before).value_or(1);
    const auto to = parse_integer(canonical_setting(after));
    const auto is_blocked = [&](const LaggingPartition& partition) {
        return partition.in_sync >= from && (!to || partition.in_sync < *to);
    };
    const auto first = std::ranges::find_if(lagging, is_blocked);
    if (first == lagging.end()) {
        return "";
    }
    return fmt::format(
        "writes with acks=all {} fail in {} until more replicas are in sync ({} has {})",
        to ? "would" : "could", counted(std::ranges::count_if(lagging, is_blocked), "partition"),
        first->name, first->in_sync);
}

// These lose no record that a topic has. A value that is not known causes no warning.
std::string_view setting_warning(std::string_view key, std::string_view from, std::string_view to) {
    if (key.ends_with("message.timestamp.type") && from == "LogAppendTime" && to != from) {
        return "with CreateTime, new records with old timestamps can expire at once";
    }
    if (parse_integer(to).value_or(0) >= parse_integer(from).value_or(0)) {
        return "";
    }
    if (key == "max.message.bytes" || key == "message.max.bytes" ||
        key.ends_with("max.decompressed.message.bytes")) {
        return "if the limit becomes lower, larger batches are rejected";
    }
    if (key.ends_with("message.timestamp.before.max.ms") ||
        key.ends_with("message.timestamp.after.max.ms")) {
        return "if the limit becomes lower, records whose timestamps are further from the broker's "
               "time are rejected";
    }
    return "";
}

// `about` names the object.
void add_setting_effects(Effects& effects, Effect about, const SettingChange& setting,
                         const std::vector<LaggingPartition>& lagging,
                         bool needs_eligible_leaders) {
    about.key = setting.name;
    about.from = canonical_setting(setting.from);
    about.to = canonical_setting(setting.to.value_or(document::kConfirmsDefault));
    if (setting.name == kMinIsrKey && needs_eligible_leaders) {
        effects.push_back(
            with_outcome(about, EffectKind::loses_records,
                         "Kafka clears the eligible leader replicas of the offline partitions, "
                         "which may then need an unclean leader election"));
    }
    const auto next = setting.to ? setting.to : setting.fallback;
    if (auto why = why_writes_fail(about.from, next.value_or(""), lagging);
        setting.name == kMinIsrKey && !why.empty()) {
        effects.push_back(with_outcome(about, EffectKind::locks_clients_out, std::move(why)));
        effects.back().asks = Risk::unavailable;
    }
    if (coordinator::is_throttle(setting.name)) {
        effects.push_back(with_outcome(
            about, EffectKind::warning,
            setting.name +
                " throttles reassignments, and a running rebalance does not set it again"));
    }
    if (const auto why = setting_warning(setting.name, about.from, about.to); !why.empty()) {
        effects.push_back(with_outcome(about, EffectKind::warning,
                                       fmt::format("{} of {}: {}", about.key, about.object, why)));
    }
    if (const auto risk = setting_risk(setting.name, setting.from, next); !risk.empty()) {
        effects.push_back(with_outcome(
            about, EffectKind::loses_records,
            fmt::format("{}{}", next ? "" : "the broker default is unknown; if it is lower, ",
                        risk)));
    }
}

}  // namespace

// A new topic has no records that its settings could lose.
Effects effects_of(const TopicCreation& change) {
    Effects effects;
    for (const auto& [name, value] : change.configs) {
        add_setting_effects(effects, {.object = "topic " + change.name}, {name, "", value}, {},
                            false);
    }
    std::erase_if(effects, [](const Effect& effect) { return effect.kind != EffectKind::warning; });
    return effects;
}

Effects effects_of(const TopicDeletion& change) {
    return {{.kind = EffectKind::loses_records,
             .object = "topic " + change.topic,
             .object_id = change.id.text(),
             .key = kDeletion,
             .to = change.topic,
             .message = "all its records are deleted",
             .is_intended = true}};
}

// The old log start offsets are not part of the effect, because retention keeps advancing them.
Effects effects_of(const Truncation& change) {
    if (change.offsets.empty()) {
        return {};
    }
    std::string offsets;
    for (const auto& [partition, offset] : change.offsets) {
        offsets += fmt::format("{}:{} ", partition, offset);
    }
    return {{.kind = EffectKind::loses_records,
             .object = "topic " + change.topic,
             .object_id = change.id.text(),
             .key = "truncate",
             .to = std::move(offsets),
             .message = "the records before the given offsets are deleted",
             .is_intended = true}};
}

Effects effects_of(const TopicChange& change) {
    const Effect about{.object = "topic " + change.topic, .object_id = change.id.text()};
    Effects effects;
    if (change.adds_partitions()) {
        auto& effect = effects.emplace_back(about);
        effect.key = kPartitions;
        effect.asks = change.is_imported || change.is_compacted ? Risk::irreversible : Risk::none;
        effect.from = std::to_string(change.partitions_from);
        effect.to = std::to_string(change.partitions_to);
        effect.message =
            "adding partitions cannot be undone and changes which partition a key maps to: a key's "
            "new records may be read before its older ones, and a compacted topic keeps the key's "
            "latest record in both partitions";
        if (!change.stateful_readers.empty()) {
            auto fails = with_outcome(
                effect, EffectKind::locks_clients_out,
                fmt::format("a Kafka Streams application with state reads this topic ({}). It "
                            "fails as soon as it sees more partitions than its internal topics "
                            "have, and needs `ballast kafka streams-application-reset`, which "
                            "discards its state",
                            change.stateful_readers));
            fails.key = "streams";
            fails.asks = Risk::client_errors;
            fails.is_intended = true;
            effects.push_back(std::move(fails));
        }
    }
    for (const auto& setting : change.settings) {
        add_setting_effects(effects, about, setting, change.lagging, change.needs_eligible_leaders);
    }
    for (auto& effect : effects) {
        if (change.is_tiered && effect.kind == EffectKind::loses_records &&
            effect.key.starts_with("retention.")) {
            effect.message +=
                ", also from tiered storage; to free only the brokers' disks, lower local." +
                effect.key;
        }
    }
    return effects;
}

Effects effects_of(const ReplicationChange& change) {
    if (change.to >= change.from) {
        return {};
    }
    return {{.kind = EffectKind::loses_records,
             .object = "topic " + change.topic,
             .object_id = change.id.text(),
             .key = kReplicas,
             .from = std::to_string(change.from),
             .to = std::to_string(change.to),
             .message = "fewer replicas survive fewer failures",
             .is_intended = true}};
}

Effects effects_of(const BrokerChange& change) {
    Effects effects;
    for (const auto& setting : change.settings) {
        add_setting_effects(effects, {.object = "the brokers' configuration"}, setting,
                            change.lagging, false);
    }
    return effects;
}

}  // namespace ballast::guard
