// What blocks an upgrade, or the migration to KRaft that Kafka 4 needs.
#include <fmt/format.h>
#include <algorithm>
#include "common/base/text.hpp"
#include "common/document/protocol_version.hpp"
#include "coordinator/doctor/audit.hpp"
#include "coordinator/plan/changes/version_check.hpp"
#include "coordinator/plan/evidence.hpp"

namespace ballast::coordinator {
namespace {

bool is_in_zookeeper_mode(const AuditFacts& facts) {
    return facts.view.agentless->uses_zookeeper;
}

// For versions like "2.8-IV1" and "0.10.2". False if the text is no version.
bool is_version_below(std::string_view version, std::int64_t major, std::int64_t minor) {
    const auto parts = split(version.substr(0, version.find('-')), '.');
    return parts.size() >= 2 &&
           std::pair(parse_integer(parts[0]).value_or(major),
                     parse_integer(parts[1]).value_or(minor)) < std::pair(major, minor);
}

constexpr std::int16_t kMetadataVersionOf33 = 7;

bool aims_at_kafka_4(const AuditFacts& facts) {
    return !document::is_older_minor(facts.target, "4.0");
}

// From Kafka 3.9, the only way to Kafka 4 is the migration.
bool upgrades_with_zookeeper(const AuditFacts& facts) {
    return is_in_zookeeper_mode(facts) &&
           document::minor_version(facts.target) !=
               document::minor_version(oldest_broker_version(facts)) &&
           (!aims_at_kafka_4(facts) ||
            document::is_older_minor(oldest_broker_version(facts), "3.9"));
}

using TopicTest = bool (*)(const VersionStep&, const std::string& key, const std::string& value);

AuditCheck topic_settings_where(TopicTest is_broken) {
    return [is_broken](const AuditFacts& facts) {
        const VersionStep step(oldest_broker_version(facts), facts.target);
        Subjects found;
        for (const auto& [name, settings] : facts.topics) {
            for (const auto& key : settings.changed) {
                if (const std::string value(settings.text(key)); is_broken(step, key, value)) {
                    found.push_back(fmt::format("{} ({}={})", name, key, value));
                }
            }
        }
        return found;
    };
}

Subjects refused_broker_settings(const AuditFacts& facts) {
    const VersionStep step(oldest_broker_version(facts), facts.target);
    Subjects found;
    for (const auto& [id, settings] : facts.brokers) {
        for (const auto& key : settings.changed) {
            // The key table has the range that fits one node ID, and Kafka reports this key always.
            if (key == "broker.id") {
                continue;
            }
            const std::string value(settings.text(key));
            if (const auto advice = value.empty() ? std::nullopt : step.broker_advice(key, value)) {
                found.push_back(fmt::format("kafka-{} ({}={}: {})", id, key, value, *advice));
            }
        }
    }
    return found;
}

// In the last phase of a migration, only the controllers have the setting.
Subjects migrating_nodes(const AuditFacts& facts) {
    auto found = brokers_where([](const Settings& broker) {
        return broker.text("zookeeper.metadata.migration.enable") == "true";
    })(facts);
    found.insert(found.end(), facts.migrating_controllers.begin(),
                 facts.migrating_controllers.end());
    return found;
}

std::vector<AuditRule> kafka_4_rules() {
    using enum Severity;
    return {
        {"USES_ZOOKEEPER", warning, "Kafka 4 does not support ZooKeeper.",
         "Migrate to KRaft on Kafka 3.9.", cluster_where(is_in_zookeeper_mode)},
        {"PROTOCOL_TOO_OLD", warning,
         "The migration should run on Kafka 3.9, and these brokers use an older protocol.",
         "Upgrade to Kafka 3.9, then set inter.broker.protocol.version=3.9.",
         only_if(is_in_zookeeper_mode, brokers_where([](const Settings& broker) {
                     return is_version_below(broker.text("inter.broker.protocol.version"), 3, 9);
                 }))},
        {"GENERATED_BROKER_ID", warning, "KRaft does not generate node IDs.",
         "Set broker.id to the value in meta.properties.",
         only_if(is_in_zookeeper_mode, brokers_where([](const Settings& broker) {
                     return !broker.is_set("broker.id") || broker.number("broker.id", 0) < 0;
                 }))},
        {"ZOOKEEPER_AUTHORIZER", warning,
         "Kafka's authorizer for ZooKeeper does not work with KRaft.",
         "Change to StandardAuthorizer when each broker moves to KRaft mode.",
         brokers_where([](const Settings& broker) {
             return broker.text("authorizer.class.name").starts_with("kafka.security.");
         })},
        {"CONTROL_PLANE_LISTENER", warning, "KRaft does not support control.plane.listener.name.",
         "Remove the setting when each broker moves to KRaft mode.",
         brokers_where(
             [](const Settings& broker) { return broker.is_set("control.plane.listener.name"); })},
        {"POLICY_PLUGINS", warning,
         "With KRaft, topic and configuration policies run on the controllers.",
         "Install and configure the policy classes there.",
         only_if(is_in_zookeeper_mode, brokers_where([](const Settings& broker) {
                     return broker.is_set("create.topic.policy.class.name") ||
                            broker.is_set("alter.config.policy.class.name");
                 }))},
        {"OLD_MESSAGE_FORMAT", warning, "Kafka 4 does not support message formats before 0.11.",
         "Upgrade the clients, then remove message.format.version and log.message.format.version.",
         topics_where([](const Settings& topic) {
             return is_version_below(topic.text("message.format.version"), 0, 11);
         })},
        {"METADATA_VERSION_TOO_OLD", warning, "Kafka 4 needs metadata.version 3.3 or later.",
         "Upgrade to Kafka 3.9, then raise it with kafka-features.",
         cluster_where([](const AuditFacts& facts) {
             return !is_in_zookeeper_mode(facts) &&
                    kafka::level_of(facts.features, kafka::kMetadataVersion) < kMetadataVersionOf33;
         })},
        {"REMOVED_SETTINGS", info,
         "KRaft ignores inter.broker.protocol.version and log.message.format.version.",
         "Remove them, and manage metadata.version with kafka-features.",
         only_if([](auto& facts) { return !is_in_zookeeper_mode(facts); },
                 brokers_where([](const Settings& broker) {
                     return broker.is_set("inter.broker.protocol.version") ||
                            broker.is_set("log.message.format.version");
                 }))},
    };
}

}  // namespace

std::string oldest_broker_version(const AuditFacts& facts) {
    std::string oldest;
    for (const auto* const broker : nodes_of(facts.view, Role::kafka)) {
        if (oldest.empty() ||
            (!broker->version.empty() && document::is_older_minor(broker->version, oldest))) {
            oldest = broker->version;
        }
    }
    return oldest.empty() ? facts.target : oldest;
}

std::vector<AuditRule> upgrade_rules() {
    using enum Severity;
    std::vector<AuditRule> rules{
        {"SEGMENTS_TOO_SMALL", warning,
         "From Kafka 4.1 on, a broker exits if a topic has segments below 1 MiB.",
         "Run `ballast topic alter TOPIC --config segment.bytes=1048576`.",
         topic_settings_where([](auto& step, auto& key, auto& value) {
             return step.is_fatal_in_topic(key, value);
         })},
        {"SETTING_REFUSED", warning,
         "The new version refuses this value, so the broker exits or drops it.",
         "Change the value where it is set: in server.properties, or in the dynamic configuration.",
         refused_broker_settings},
        {"PROTOCOL_NOT_PINNED", warning,
         "Unless inter.broker.protocol.version is set, an upgraded broker at once uses a protocol "
         "that the others do not know.",
         "Set it to the version that runs, and restart the brokers. Ballast does this by itself "
         "for the clusters that it runs.",
         only_if(upgrades_with_zookeeper, brokers_where([](const Settings& broker) {
                     return !broker.is_set(document::kProtocolKey);
                 }))},
        {"MIGRATION_UNFINISHED", warning,
         "The version must not change during a migration to KRaft.",
         "Finish the migration, or revert it.", migrating_nodes}};
    for (auto& rule : kafka_4_rules()) {
        rule.check = only_if(aims_at_kafka_4, std::move(rule.check));
        rules.push_back(std::move(rule));
    }
    rules.push_back({"REMOVED_TOPIC_SETTINGS", info, "Kafka 4 ignores these settings.",
                     "Run `ballast topic alter TOPIC --unset KEY` before the upgrade, unless the "
                     "topic inherits the value from its brokers.",
                     topic_settings_where([](auto& step, auto& key, auto&) {
                         return step.removed_from_topics(key).has_value();
                     })});
    return rules;
}

}  // namespace ballast::coordinator
