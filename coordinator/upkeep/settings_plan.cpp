#include "coordinator/upkeep/settings_plan.hpp"

#include <algorithm>
#include <iterator>
#include <set>
#include <utility>

#include "coordinator/agents/min_isr_cache.hpp"
#include "coordinator/agents/setting_rules.hpp"
#include "coordinator/upkeep/default_min_isr.hpp"
#include "coordinator/upkeep/outdated_defaults.hpp"

namespace ballast::coordinator {

BrokerSettings documented_settings(const document::Document& document) {
    BrokerSettings settings;
    for (const auto& [name, value] : document.kafka.config) {
        auto setting = as_kafka_takes_it({.name = name, .value = value});
        if (setting.name == name || !document.kafka.config.contains(setting.name)) {
            settings.push_back(std::move(setting));
        }
    }
    return settings;
}

std::vector<std::string> settings_to_read(const document::Document& document,
                                          const BrokerSettings& own) {
    const auto factors = replication_factor_keys();
    std::set<std::string> names(factors.begin(), factors.end());
    names.insert(kMinIsrKey);
    for (const auto& settings : {documented_settings(document), own}) {
        for (const auto& setting : settings) {
            names.insert(setting.name);
        }
    }
    return {names.begin(), names.end()};
}

SettingsPlan plan_settings(const SettingsFacts& facts) {
    auto outdated = find_outdated_defaults(facts);
    auto min_isr = plan_default_min_isr(facts, outdated);
    SettingsPlan plan{.record = facts.record, .changes = {}, .notices = {}};
    plan.record.settings = std::move(min_isr.own);
    plan.record.min_isr = std::move(min_isr.record);
    plan.record.controller_factors = std::move(outdated.controller_factors);
    if (min_isr.change) {
        plan.changes.push_back(*std::move(min_isr.change));
    }
    for (const auto& notice : {outdated.notice, min_isr.notice}) {
        if (notice) {
            plan.notices.push_back(*notice);
        }
    }

    auto own = documented_settings(facts.document);
    std::ranges::copy(facts.record.settings, std::back_inserter(own));
    std::ranges::copy(facts.recent, std::back_inserter(own));
    // Dedicated controllers also fall back to their files, for example for unclean elections.
    const bool controllers_are_current =
        std::ranges::all_of(facts.view.nodes, [&](const NodeView& node) {
            return node.role != Role::controller || node.config_revision == facts.revision;
        });
    const bool are_in_files =
        facts.are_all_brokers && !facts.has_operation && controllers_are_current &&
        std::ranges::all_of(facts.brokers,
                            [&](const auto& broker) { return broker.revision == facts.revision; });
    const auto& entries = facts.brokers.front().entries;
    for (auto& removal : still_set(own, entries)) {
        if (removal.name == kMinIsrKey) {
            continue;
        }
        plan.record.settings.push_back(
            {.name = removal.name, .value = cluster_value(entries, removal.name)});
        if (are_in_files) {
            plan.changes.push_back(std::move(removal));
        }
    }
    // Kafka's order of entries must not make the record look changed.
    std::ranges::sort(plan.record.settings, {}, &BrokerSetting::name);
    return plan;
}

}  // namespace ballast::coordinator
