#include "coordinator/plan/changes/document_change.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "common/base/setting_value.hpp"
#include "common/base/text.hpp"
#include "common/cluster/roles.hpp"
#include "common/document/brokers_listeners.hpp"
#include "common/document/config_conflicts.hpp"
#include "common/document/config_review.hpp"
#include "common/document/config_values.hpp"
#include "common/document/listener_pairs.hpp"
#include "common/document/listeners.hpp"
#include "common/document/members.hpp"
#include "common/document/pools.hpp"
#include "common/document/protocol_version.hpp"
#include "common/document/schema.hpp"
#include "common/document/security_mode.hpp"
#include "common/kafka/state_topics.hpp"
#include "coordinator/guard/risky_settings.hpp"
#include "coordinator/plan/changes/controller_switch.hpp"
#include "coordinator/plan/changes/security_change.hpp"
#include "coordinator/plan/changes/settings_trial.hpp"
#include "coordinator/plan/changes/upgrade_notes.hpp"
#include "coordinator/plan/health/failing_nodes.hpp"

namespace ballast::coordinator {
namespace {

using document::Restarts;

struct Rule {
    std::string_view restarts;
    std::string_view refusal;  // empty: the restart is all that it takes
};

std::string_view restarts_word(Restarts restarts) {
    switch (restarts) {
        case Restarts::nothing:
            return "none";
        case Restarts::brokers:
        case Restarts::brokers_and_controllers:
            return "kafka";
        case Restarts::controllers:
            return "controller";
        case Restarts::servers:
            return "zookeeper";
        case Restarts::all:
            break;
    }
    return "all";
}

Rule rule_for(std::string_view key, Deployment deployment) {
    const auto* const row = document::row_of(key);
    if (row == nullptr) {
        return {"", "this version of Ballast cannot change this key"};
    }
    if (deployment == Deployment::kubernetes && row->path.ends_with(".jvm.home")) {
        return {"", "in Kubernetes, the image supplies Java; use another image"};
    }
    // A refusal does not extend to the entries of a key.
    if (!row->change.refusal.empty() && key == row->path) {
        return {"", row->change.refusal};
    }
    return {restarts_word(row->change.restarts), ""};
}

bool restarts_node(const DocumentChange::Difference& difference, const NodeView& node) {
    return difference.restarts == "all" || difference.restarts == to_string(node.role) ||
           (node.role == Role::controller && difference.restarts == "kafka" &&
            is_for_controllers(difference.parts.key));
}

std::optional<Blocker> listener_pair_blocker(const document::Document& from,
                                             const document::Document& to) {
    const auto tiered = to.kafka.config.find(document::kRemoteLogListenerKey);
    if (from.security.replication_tls != to.security.replication_tls &&
        tiered != to.kafka.config.end() &&
        to_upper(trim(tiered->second)).starts_with("REPLICATION")) {
        return Blocker{.code = "NOT_WHILE_IT_RUNS",
                       .message = fmt::format(
                           "tls.replication: the switch closes the listener that {} names; first "
                           "set that key to a client listener",
                           document::kRemoteLogListenerKey)};
    }
    return std::nullopt;
}

bool is_about(const DocumentChange::Difference& difference, std::string_view setting) {
    return difference.parts.key == fmt::format("kafka.config.{}", setting);
}

// Brokers of two versions run side by side meanwhile.
std::optional<Blocker> protocol_blocker(const document::Document& from,
                                        const document::Document& to) {
    if (!has_zookeeper(to) ||  // there a new version goes by the old feature levels at first
        document::minor_version(from.kafka.version) == document::minor_version(to.kafka.version) ||
        document::protocol_version(from) == document::protocol_version(to)) {
        return std::nullopt;
    }
    return Blocker{
        .code = "NOT_AT_ONCE",
        .message = fmt::format("kafka.config.{}: the protocol version cannot change together with "
                               "the Kafka version. Keep it at {} for the upgrade, and run `ballast "
                               "upgrade finalize` once the new version works well",
                               document::kProtocolKey, document::protocol_version(from))};
}

std::optional<Blocker> version_blocker(const document::Document& from,
                                       const document::Document& to) {
    if (to.kafka.version != kFaultyRelease || from.kafka.version == to.kafka.version) {
        return std::nullopt;
    }
    return Blocker{.code = "NOT_AT_ONCE",
                   .message = fmt::format("kafka.version: {}", kFaultyReleaseReason)};
}

void judge_administrator(DocumentChange& change, const document::Document& from,
                         const document::Document& to) {
    if (!exposes_administrator(from, to)) {
        return;
    }
    for (auto& difference : change.differences) {
        const auto& key = difference.parts.key;
        if (key == "kafka.listeners" || key == "tls.certificates" ||
            key.ends_with(".callback.handler.class")) {
            difference.less_secure = true;
            difference.what +=
                " (whoever is named admin by your identity provider or CA becomes a super user; "
                "to avoid that, set authorization.superUsers without admin)";
        }
    }
}

// Two names of one setting, of which Kafka takes but one.
bool is_named_twice(const std::vector<SettingVerdict>& verdicts) {
    std::set<std::string_view> names;
    return !std::ranges::all_of(verdicts, [&](const SettingVerdict& verdict) {
        return names.insert(verdict.setting.name).second;
    });
}

bool may_lose_records(const std::string& key, const document::Document& from,
                      const document::Document& to) {
    constexpr std::string_view kPrefix = "kafka.config.";
    if (!key.starts_with(kPrefix)) {
        return false;
    }
    const auto setting = key.substr(kPrefix.size());
    const auto value_in = [&](const document::Document& each) {
        const auto found = each.kafka.config.find(setting);
        return found == each.kafka.config.end() ? guard::SettingValue() : found->second;
    };
    return !guard::configuration_risk(setting, value_in(from), value_in(to)).empty();
}

// A restart changes only the brokers' files, which a dynamic value overrides.
std::string why_drift_hides(const SettingVerdict& verdict) {
    return fmt::format(
        "{0} was set to {1} as a dynamic broker configuration outside Ballast, which would "
        "override "
        "this change. {2}, or remove the override first with `ballast drift reset {0}`",
        verdict.setting.name, verdict.drift.value_or(""),
        verdict.result == SettingClass::live
            ? "Apply the new value without the changes that need a restart"
            : "Put that value or a new one in the cluster configuration under that name");
}

constexpr const char* kTieringSwitch = "remote.log.storage.system.enable";
constexpr const char* kIndexManagerKey = "remote.log.metadata.manager.class.name";
constexpr const char* kKafkasIndexManager =
    "org.apache.kafka.server.log.remote.metadata.storage.TopicBasedRemoteLogMetadataManager";

std::string_view tiering_setting(const document::Document& document, const std::string& key,
                                 std::string_view otherwise = "") {
    const auto found = document.kafka.config.find(key);
    return found == document.kafka.config.end() ? otherwise : trim(found->second);
}

// A value that only the brokers can resolve may be true.
bool may_be_tiered(const document::Document& document) {
    return canonical_setting(tiering_setting(document, kTieringSwitch, "false")) != "false";
}

bool moves_remote_store(const std::string& key, const document::Document& from,
                        const document::Document& to) {
    const auto prefix = document::remote_store_prefix(from.kafka);
    if (key == document::kRemoteStorePrefixKey) {
        return prefix != document::remote_store_prefix(to.kafka);
    }
    const std::string_view unset = key == kIndexManagerKey ? kKafkasIndexManager : "";
    return (key == kIndexManagerKey || key == "remote.log.storage.manager.class.name" ||
            (key.starts_with(prefix) && guard::names_remote_place(key.substr(prefix.size())))) &&
           tiering_setting(from, key, unset) != tiering_setting(to, key, unset);
}

// Marks the differences that move the remote store or its index as losses, and explains those that
// let the index expire.
void judge_remote_store(DocumentChange& change, const document::Document& from,
                        const document::Document& to, const ClusterView& view) {
    constexpr std::string_view kSection = "kafka.config.";
    const bool has_index = to.kafka.config.contains(kTieringSwitch) ||
                           std::ranges::count(view.kafka.partitions.topics(),
                                              kafka::kRemoteLogMetadata, &TopicEntry::name) > 0;
    for (auto& difference : change.differences) {
        if (!difference.parts.key.starts_with(kSection)) {
            continue;
        }
        const auto key = difference.parts.key.substr(kSection.size());
        if (may_be_tiered(from) && moves_remote_store(key, from, to)) {
            difference.may_lose = true;
            difference.what +=
                " (records in tiered storage are lost unless the new place has all their segments "
                "and their index; going back then loses those that were uploaded since)";
        } else if (has_index && difference.may_lose &&
                   (key.ends_with("remote.log.metadata.topic.retention.ms") ||
                    (key == "log.retention.bytes" &&
                     parse_integer(difference.parts.after).value_or(-1) >= 0))) {
            // Kafka creates the index without a size limit of its own.
            difference.what += fmt::format(
                " (records in tiered storage are lost if that limit applies to their index; exempt "
                "it with `ballast topic alter {} --config retention.ms=-1 --config "
                "retention.bytes=-1`)",
                kafka::kRemoteLogMetadata);
        }
    }
}

constexpr const char* kMinInsync = "min.insync.replicas";

// A value that only brokers can resolve, like ${dir:...}, may be lower.
bool keeps_min_isr(const document::Document& from, const document::Document& to) {
    const auto is_known = [](const document::Document& each) {
        const auto& config = each.kafka.config;
        return !config.contains(kMinInsync) || !config.at(kMinInsync).contains("${");
    };
    return is_known(from) && is_known(to) &&
           replication_of(to.kafka).min_insync >= replication_of(from.kafka).min_insync;
}

}  // namespace

bool is_for_controllers(std::string_view key) {
    const auto* const row = document::row_of(key);
    return row != nullptr && row->change.restarts == Restarts::brokers_and_controllers;
}

bool DocumentChange::may_lose() const {
    return std::ranges::any_of(differences, &Difference::may_lose);
}

bool DocumentChange::is_less_secure() const {
    return std::ranges::any_of(differences, &Difference::less_secure);
}

bool DocumentChange::restarts_nothing() const {
    return !differences.empty() && std::ranges::all_of(differences, [](const auto& difference) {
        return difference.restarts == "none";
    });
}

DocumentChange compare_documents(const document::Document& from, const document::Document& to,
                                 const ClusterView& view, bool is_finalized) {
    DocumentChange change;
    std::set<std::string> refused_keys;
    for (auto& parts : document::changes(from, to)) {
        auto what = document::to_string(parts);
        auto rule = rule_for(parts.key, view.own.deployment);
        const auto broker = document::broker_of_address_key(parts.key);
        if ((rule.restarts == "controller" && is_combined(to)) ||
            (broker && std::ranges::count(ids_of(to, Role::kafka), *broker) == 0)) {
            rule.restarts = "none";
        } else if (parts.key == "controllers.replicas" && is_combined(from)) {
            rule.refusal =
                "apply all other changes first, including controllers.jvm, then run `ballast scale "
                "controllers N`";
        }
        // No command leads to combined mode, and forbidden_changes() says so.
        if (!rule.refusal.empty() && (parts.key != "controllers.replicas" || !is_combined(to))) {
            refused_keys.insert(parts.key);
            change.refused.push_back({.code = "NOT_WHILE_IT_RUNS",
                                      .message = fmt::format("{}: {}", what, rule.refusal),
                                      .key = parts.key});
        }
        DocumentChange::Difference difference{.what = std::move(what),
                                              .restarts = std::string(rule.restarts),
                                              .parts = std::move(parts)};
        // The default min ISR follows default.replication.factor.
        const bool sets_min_isr =
            is_about(difference, kMinInsync) || is_about(difference, "default.replication.factor");
        difference.may_lose = sets_min_isr ? !keeps_min_isr(from, to)
                                           : may_lose_records(difference.parts.key, from, to);
        difference.less_secure = coordinator::is_less_secure(difference.parts.key, from, to);
        if (difference.parts.key == "kafka.listeners") {
            difference.cuts_off = cut_off_listeners(from, to);
        }
        change.differences.push_back(std::move(difference));
    }
    for (const auto& problem : document::forbidden_changes(from, to, is_finalized)) {
        for (auto& difference : change.differences) {
            if (difference.parts.key == problem.key) {
                difference.restarts.clear();
            }
        }
        if (refused_keys.insert(problem.key).second) {
            change.refused.push_back(
                {.code = "NOT_WHILE_IT_RUNS",
                 .message = fmt::format("{}: {}; {}", problem.key, problem.message, problem.hint),
                 .key = problem.key});
        }
    }
    // A port of Ballast's own only since brokers may move there.
    if (const auto* const listener = in_brokers_way(to); listener != nullptr) {
        change.refused.push_back(
            {.code = "PORT_TAKEN",
             .message =
                 fmt::format("kafka.listeners: listener {} uses port {}, which is needed for "
                             "inter-broker communication; move the listener to another port first",
                             listener->name, listener->port)});
    }
    for (auto blocker : {protocol_blocker(from, to), version_blocker(from, to),
                         controller_switch_refusal(from, to, view), listener_pair_blocker(from, to),
                         buffer_blocker(from, to, view)}) {
        if (blocker) {
            change.refused.push_back(*std::move(blocker));
        }
    }
    judge_remote_store(change, from, to, view);
    judge_administrator(change, from, to);
    if (to.security.shares_listener_settings && !from.security.shares_listener_settings &&
        needs_shared_listener_settings(from)) {
        change.warnings.emplace_back(
            "some listener.name.* settings have had no effect, because their listener runs under "
            "its other name, as after a switch of tls.replication; this change restarts the nodes "
            "with them");
    }
    std::ranges::move(truststore_notes(from, to), std::back_inserter(change.warnings));
    if (const auto blocked = blocked_by_default_min_isr(from, to, view); blocked.count > 0) {
        change.blocks_writes = fmt::format(
            "with this min.insync.replicas, writes with acks=all to {} would fail, because too few "
            "replicas are in sync",
            words(blocked));
        change.warnings.push_back(change.blocks_writes);
    }
    for (const auto& node : view.nodes) {
        const auto concerns = [&](const auto& difference) {
            return restarts_node(difference, node) &&
                   applies_to_broker(difference.parts.key, to.kafka, node.id);
        };
        if (std::ranges::any_of(change.differences, concerns)) {
            change.nodes.push_back(node.name);
        }
    }
    return change;
}

BrokerSettings changed_settings(const document::Document& from, const document::Document& to) {
    BrokerSettings changed;
    for (const auto& [name, value] : to.kafka.config) {
        const auto before = from.kafka.config.find(name);
        if (before == from.kafka.config.end() || before->second != value) {
            changed.push_back({.name = name, .value = value});
        }
    }
    for (const auto& [name, value] : from.kafka.config) {
        if (!to.kafka.config.contains(name)) {
            // Ballast has a default of its own for it, and Kafka may refuse to delete it.
            changed.push_back(
                {.name = name,
                 .value = name == kMinInsync
                              ? std::optional(std::to_string(replication_of(to.kafka).min_insync))
                              : std::nullopt});
        }
    }
    return changed;
}

void judge_change(DocumentChange& change, const std::vector<SettingVerdict>& verdicts,
                  const ClusterView& view) {
    const auto is_live = [&](const DocumentChange::Difference& difference) {
        return difference.restarts == "none" ||
               std::ranges::any_of(verdicts, [&](const SettingVerdict& verdict) {
                   return verdict.result == SettingClass::live && is_about(difference, verdict.key);
               });
    };
    const bool restarts =
        is_named_twice(verdicts) || !std::ranges::all_of(change.differences, is_live);
    for (const auto& verdict : verdicts) {
        if (verdict.result == SettingClass::refused || (restarts && verdict.drift)) {
            change.refused.push_back(
                {.code = "SETTING_REFUSED",
                 .message = verdict.why.empty() ? why_drift_hides(verdict) : verdict.why});
            for (auto& difference : change.differences) {
                if (is_about(difference, verdict.key)) {
                    difference.restarts.clear();
                }
            }
        }
    }
    if (!change.refused.empty() || change.differences.empty() || restarts) {
        return;
    }
    for (auto& difference : change.differences) {
        difference.restarts = "none";
    }
    for (const auto& verdict : verdicts) {
        change.settings.push_back(verdict.setting);
    }
    plan_trial(change, verdicts, view);
}

}  // namespace ballast::coordinator
