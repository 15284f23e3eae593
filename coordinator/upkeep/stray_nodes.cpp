#include "coordinator/upkeep/stray_nodes.hpp"

#include <algorithm>
#include <memory>
#include <string_view>
#include <utility>

#include "common/document/members.hpp"
#include "common/document/pools.hpp"
#include "coordinator/agents/min_isr_cache.hpp"
#include "coordinator/agents/setting_rules.hpp"
#include "coordinator/plan/changes/document_change.hpp"
#include "coordinator/plan/health/stray_rules.hpp"

namespace ballast::coordinator {
namespace {

using document::Document;

constexpr std::string_view kConfigPrefix = "kafka.config.";

// Removes the differences that scaling and migration leave without a restart.
Document as_member_of(const Document& cluster, Document runs, const NodeView& node) {
    runs = document::with_members_of(cluster, std::move(runs));
    runs.controllers.migration = cluster.controllers.migration;
    if (rack_of_broker(runs, node.id) == rack_of_broker(cluster, node.id)) {
        runs.kafka.racks = cluster.kafka.racks;
    }
    return runs;
}

// A cluster-wide dynamic value overrides the node's file. The keeper sets min.insync.replicas that
// way whenever a file has another value.
bool is_overridden(const std::string& key, const SettingsFacts& facts) {
    if (!key.starts_with(kConfigPrefix)) {
        return false;
    }
    const auto name = as_kafka_takes_it({.name = key.substr(kConfigPrefix.size())}).name;
    return name == kMinIsrKey || std::ranges::any_of(facts.brokers, [&](const auto& broker) {
               return cluster_value(broker.entries, name).has_value();
           });
}

// `apply` sets no dynamic value for a setting that the brokers already have as their default.
bool has_started_with(const std::string& key, const NodeView& node, const SettingsFacts& facts) {
    const auto& config = facts.document.kafka.config;
    const auto wanted = key.starts_with(kConfigPrefix)
                            ? config.find(key.substr(kConfigPrefix.size()))
                            : config.end();
    if (wanted == config.end()) {
        return false;
    }
    const auto setting = as_kafka_takes_it({.name = wanted->first, .value = wanted->second});
    return std::ranges::any_of(facts.brokers, [&](const auto& broker) {
        return broker.revision == node.config_revision &&
               is_own({setting},
                      {.name = setting.name, .value = file_value(broker.entries, setting.name)});
    });
}

// Whether `apply` restarts this node for that difference.
bool affects(const DocumentChange::Difference& difference, Role role) {
    const auto& key = difference.parts.key;
    if (is_for_controllers(key)) {
        return role != Role::zookeeper;
    }
    if (key == "kafka.storage.dirs") {  // `restarts` is empty if a directory goes
        return role == Role::kafka;
    }
    return difference.restarts == "all" || difference.restarts == to_string(role);
}

StrayNode compare_node(const NodeView& node, const Document& runs, const SettingsFacts& facts) {
    StrayNode stray{
        .name = node.name,
        .revision = node.config_revision,
        .runs = std::make_shared<const Document>(as_member_of(facts.document, runs, node))};
    const auto change = compare_documents(*stray.runs, facts.document, {});
    for (const auto& difference : change.differences) {
        const auto& key = difference.parts.key;
        if (affects(difference, node.role) &&
            applies_to_broker(key, facts.document.kafka, node.id) && !is_overridden(key, facts) &&
            !has_started_with(key, node, facts)) {
            stray.keys.push_back(key);
        }
    }
    return stray;
}

// A new broker starts with the cluster's configuration. One that is empty, while all replicas are
// on brokers with other revisions, has brought its own.
bool has_joined_with_its_own(const NodeView& node, const ClusterView& view) {
    bool others_hold = false;
    for (const auto& other : view.nodes) {
        const bool is_alike = other.config_revision == node.config_revision;
        if ((is_alike || !others_hold) && holds_replicas(view, other)) {
            if (is_alike) {
                return false;
            }
            others_hold = !other.config_revision.empty();
        }
    }
    return node.role == Role::kafka && others_hold;
}

// Those that the keeper deletes now, or keeps in line by itself, do not count.
std::map<std::string, std::string> settings_left_over(const SettingsFacts& facts,
                                                      const SettingsPlan& plan) {
    BrokerSettings configured;
    for (const auto& [name, value] : facts.document.kafka.config) {
        configured.push_back(as_kafka_takes_it({.name = name, .value = value}));
    }
    std::map<std::string, std::string> left;
    for (const auto& setting : plan.record.settings) {
        if (setting.value && setting.name != kMinIsrKey && !is_own(configured, setting) &&
            std::ranges::count(plan.changes, setting.name, &BrokerSetting::name) == 0) {
            left[setting.name] = *setting.value;
        }
    }
    return left;
}

}  // namespace

KnownConfigurations find_configurations(const std::set<std::string>& revisions,
                                        const std::vector<std::string>& texts) {
    constexpr std::size_t kScaledTexts = 20;
    constexpr int kMoreBrokers = 32;
    KnownConfigurations found;
    const auto offer = [&](const Document& candidate) {
        if (auto revision = document::revision(candidate); revisions.contains(revision)) {
            found.try_emplace(std::move(revision), candidate);
        }
    };
    std::set<std::string_view> tried;
    for (const auto& text : texts) {
        if (found.size() == revisions.size() || text.empty() || !tried.insert(text).second) {
            continue;
        }
        const auto stored = document::read_accepted(text, "");
        if (!stored) {
            continue;
        }
        offer(*stored);
        const int pooled = broker_count(stored->kafka.pools);
        const int most =
            tried.size() <= kScaledTexts ? broker_count(stored->kafka) + kMoreBrokers : 0;
        for (int brokers = std::max(pooled, 1); brokers <= most && found.size() < revisions.size();
             ++brokers) {
            offer(document::with_replicas(*stored, Role::kafka, brokers));
        }
    }
    return found;
}

Strays find_stray_nodes(const SettingsFacts& facts, const SettingsPlan& plan,
                        const KnownConfigurations& known) {
    Strays strays{.settings = settings_left_over(facts, plan),
                  .has_operation = facts.has_operation};
    for (const auto& node : facts.view.nodes) {
        if (node.config_revision.empty() || node.config_revision == facts.revision) {
            continue;
        }
        if (const auto runs = known.find(node.config_revision); runs != known.end()) {
            if (auto stray = compare_node(node, runs->second, facts); !stray.keys.empty()) {
                strays.nodes.push_back(std::move(stray));
            }
        } else if (has_joined_with_its_own(node, facts.view)) {
            strays.nodes.push_back({.name = node.name, .revision = node.config_revision});
        } else {
            strays.unknown.push_back(node.name);
        }
    }
    return strays;
}

}  // namespace ballast::coordinator
