// What blocks a migration to KRaft or an upgrade to Kafka 4.
#include <fmt/format.h>
#include <algorithm>
#include "common/base/text.hpp"
#include "coordinator/doctor/audit.hpp"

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

}  // namespace

std::vector<AuditRule> upgrade_rules() {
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

}  // namespace ballast::coordinator
