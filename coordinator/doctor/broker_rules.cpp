// Audit rules for brokers, their disks and the metadata quorum.
#include <fmt/format.h>
#include <algorithm>
#include "common/base/text.hpp"
#include "common/net/address.hpp"
#include "coordinator/doctor/audit.hpp"
#include "coordinator/plan/evidence.hpp"

namespace ballast::coordinator {
namespace {

AuditCheck directories_where(bool (*is_broken)(const kafka::LogDir&)) {
    return [is_broken](const AuditFacts& facts) {
        Subjects found;
        for (const auto& [id, use] : facts.disks) {
            for (const auto& directory : use.directories.directories) {
                if (is_broken(directory)) {
                    found.push_back(fmt::format("kafka-{}:{}", id, directory.path));
                }
            }
        }
        return found;
    };
}

AuditCheck addresses_where(bool (*is_broken)(const KafkaView::Broker&)) {
    return [is_broken](const AuditFacts& facts) {
        Subjects found;
        for (const auto& broker : facts.view.kafka.brokers) {
            if (!broker.host.empty() && is_broken(broker)) {
                found.push_back(fmt::format("kafka-{}", broker.id));
            }
        }
        return found;
    };
}

bool has_racks(const AuditFacts& facts) {
    return std::ranges::any_of(facts.view.kafka.brokers,
                               [](const auto& broker) { return !broker.rack.empty(); });
}

// A KRaft controller applies its own defaults to a new topic, so the unset default of a broker that
// is no controller says nothing, unless that broker creates topics automatically.
bool default_counts(const Settings& broker, std::string_view key) {
    return (key != "default.replication.factor" && key != "num.partitions") || broker.is_set(key) ||
           trim(broker.text("process.roles")) != "broker" ||
           broker.text("auto.create.topics.enable") == "true";
}

Subjects differing_settings(const AuditFacts& facts) {
    Subjects found;
    for (const auto* const key :
         {"min.insync.replicas", "default.replication.factor", "num.partitions",
          "message.max.bytes", "log.retention.ms", "log.retention.minutes", "log.retention.hours",
          "log.retention.bytes", "log.cleanup.policy", "auto.create.topics.enable",
          "unclean.leader.election.enable", "inter.broker.protocol.version",
          "authorizer.class.name", "offsets.retention.minutes"}) {
        std::set<std::string_view> values;
        for (const auto& [id, broker] : facts.brokers) {
            if (default_counts(broker, key)) {
                values.insert(broker.text(key));
            }
        }
        if (values.size() > 1) {
            found.emplace_back(key);
        }
    }
    return found;
}

Subjects shared_addresses(const AuditFacts& facts) {
    std::map<std::string, std::vector<std::string>> by_address;
    for (const auto& broker : facts.view.kafka.brokers) {
        if (!broker.host.empty()) {
            by_address[fmt::format("{}:{}", to_lower(broker.host), broker.port)].push_back(
                fmt::format("kafka-{}", broker.id));
        }
    }
    Subjects found;
    for (const auto& [address, names] : by_address) {
        if (names.size() > 1) {
            found.push_back(fmt::format("{} ({})", address, join(names, ", ")));
        }
    }
    return found;
}

Subjects missing_listeners(const AuditFacts& facts) {
    Subjects found;
    for (const auto& broker : facts.view.kafka.brokers) {
        if (lacks_listener(facts.view.kafka, broker.id)) {
            found.push_back(
                fmt::format("kafka-{}{}", broker.id,
                            facts.listener.empty() ? "" : " (listener " + facts.listener + ")"));
        }
    }
    return found;
}

// `topics` names the topic that each setting is for. A setting has no effect once its topic exists.
AuditCheck factors_above_brokers(std::map<std::string_view, std::string_view> topics) {
    return [topics = std::move(topics)](const AuditFacts& facts) {
        const auto& kafka = facts.view.kafka;
        const bool sees_all = facts.view.agentless->blind_spot.empty();
        std::set<std::string> found;
        for (const auto& [key, topic] : topics) {
            if (!sees_all ||
                std::ranges::count(kafka.partitions.topics(), topic, &TopicEntry::name) > 0) {
                continue;
            }
            for (const auto& [id, settings] : facts.brokers) {
                if (settings.number(key, 0) > std::ssize(kafka.brokers)) {
                    found.insert(fmt::format("{}={}", key, settings.text(key)));
                }
            }
        }
        return Subjects(found.begin(), found.end());
    };
}

Subjects crowded_brokers(const AuditFacts& facts) {
    constexpr std::size_t kMostReplicas = 10'000;
    const auto& table = facts.view.kafka.partitions;
    std::vector<std::size_t> counts(table.brokers().size());
    Subjects found;
    for (std::size_t place = 0; place < table.partitions(); ++place) {
        for (const auto broker : table.replicas(place)) {
            if (counts[broker]++ == kMostReplicas) {
                found.push_back(fmt::format("kafka-{}", table.brokers()[broker]));
            }
        }
    }
    return found;
}

}  // namespace

std::vector<AuditRule> broker_rules() {
    using enum Severity;
    return {
        {"SHARED_ADDRESS", critical,
         "Several brokers advertise one address, so requests reach the wrong broker.",
         "Give each broker its own host or port in advertised.listeners.", shared_addresses},
        {"LISTENER_MISSING", critical,
         "A running broker lacks this listener, so the listener's clients cannot use the "
         "partitions that the broker leads.",
         "Add the listener to listeners and advertised.listeners of that broker. If it is not "
         "running, check why the controller keeps it in the ISR.",
         missing_listeners},
        {"OFFSETS_TOPIC_IMPOSSIBLE", critical,
         "No consumer group can work, because __consumer_offsets needs more replicas than there "
         "are running brokers.",
         "Start more brokers, or lower offsets.topic.replication.factor.",
         factors_above_brokers({{"offsets.topic.replication.factor", "__consumer_offsets"}})},
        {"FACTOR_ABOVE_BROKERS", warning,
         "The replication factor exceeds the number of running brokers, so the new topics, "
         "transactions or share groups that depend on it fail.",
         "Start more brokers, or lower the setting.",
         factors_above_brokers(
             {{"default.replication.factor", ""},
              {"transaction.state.log.replication.factor", "__transaction_state"},
              {"share.coordinator.state.topic.replication.factor", "__share_group_state"}})},
        {"LOG_DIR_OFFLINE", critical, "A log directory has failed, and its replicas are offline.",
         "Repair or replace the disk, then restart the broker.",
         directories_where([](auto& directory) { return directory.error != 0; })},
        {"LOG_DIR_IN_TMP", critical, "The operating system deletes files below /tmp.",
         "Move the data to a permanent directory and set log.dirs.",
         directories_where([](auto& directory) { return directory.path.starts_with("/tmp/"); })},
        {"DISK_NEARLY_FULL", warning,
         "Less than 20% of the disk is available, and a broker stops when its disk is full.",
         "Enlarge the disk, shorten the retention or move replicas away.",
         directories_where([](auto& directory) {
             return directory.total_bytes > 0 && directory.usable_bytes < directory.total_bytes / 5;
         })},
        {"FEW_BROKERS", warning,
         "With fewer than three brokers, no restart is both available and durable.",
         "Run at least three brokers.", cluster_where([](const AuditFacts& facts) {
             return nodes_of(facts.view, Role::kafka).size() < 3;
         })},
        {"QUORUM_SIZE", warning,
         "One controller is a single point of failure, and an even number tolerates no more "
         "failures than one fewer.",
         "Run 3 or 5 voters.", cluster_where([](const AuditFacts& facts) {
             const auto voters = facts.view.kafka.quorum.voters.size();
             return voters == 1 || (voters > 0 && voters % 2 == 0);
         })},
        {"FEW_ZOOKEEPER_SERVERS", info,
         "zookeeper.connect lists fewer than three servers, so one failure may cut the broker off.",
         "List 3 or 5 servers, unless this name resolves to all of them.",
         brokers_where([](const Settings& broker) {
             return broker.is_set("zookeeper.connect") &&
                    split(broker.text("zookeeper.connect"), ',').size() < 3;
         })},
        {"NO_RACKS", info, "Without racks, all replicas of a partition can be in one failure zone.",
         "Set broker.rack, then rebalance.",
         cluster_where([](const AuditFacts& facts) { return !has_racks(facts); })},
        {"RACK_MISSING", warning,
         "Only some brokers have a rack, so Kafka cannot place replicas by rack.",
         "Set broker.rack on every broker.",
         only_if(has_racks, addresses_where([](auto& broker) { return broker.rack.empty(); }))},
        {"ADVERTISES_LOOPBACK", warning,
         "Clients on other hosts cannot connect to a loopback address.",
         "Set advertised.listeners to a name that clients can reach.",
         only_if([](auto& facts) { return facts.is_remote; }, addresses_where([](auto& broker) {
                     return broker.host == "localhost" || is_loopback(broker.host);
                 }))},
        {"SETTINGS_DIFFER", warning,
         "Brokers have different values, so behavior depends on which one leads.",
         "Give all brokers the same value.", differing_settings},
        {"TOO_MANY_REPLICAS", warning,
         "More than 10,000 replicas on a broker make restarts and failovers slow.",
         "Add brokers, or delete unused topics.", crowded_brokers},
        {"DEFAULT_ONE_REPLICA", warning,
         "New topics get one replica unless their creator asks for more.",
         "Set default.replication.factor=3 on the brokers and on dedicated controllers.",
         brokers_where([](const Settings& broker) {
             return broker.number("default.replication.factor", 3) == 1 &&
                    default_counts(broker, "default.replication.factor");
         })},
        {"INTERNAL_DEFAULT_ONE_REPLICA", warning,
         "The topics for offsets or transactions are created with one replica.",
         "Set offsets.topic.replication.factor and transaction.state.log.replication.factor to 3.",
         brokers_where([](const Settings& broker) {
             return broker.number("offsets.topic.replication.factor", 3) == 1 ||
                    broker.number("transaction.state.log.replication.factor", 3) == 1;
         })},
        {"AUTO_CREATE_TOPICS", info, "A typing error in a client creates a topic.",
         "Set auto.create.topics.enable=false.", brokers_where([](const Settings& broker) {
             return broker.text("auto.create.topics.enable") == "true";
         })},
        {"NO_CONTROLLED_SHUTDOWN", warning,
         "The broker stops without handing over its partitions, so every restart stalls clients.",
         "Set controlled.shutdown.enable=true.", brokers_where([](const Settings& broker) {
             return broker.text("controlled.shutdown.enable") == "false";
         })},
        {"LOG_CLEANER_OFF", warning,
         "Compacted topics, including __consumer_offsets, grow without limit.",
         "Set log.cleaner.enable=true, with at least one cleaner thread.",
         brokers_where([](const Settings& broker) {
             return broker.text("log.cleaner.enable") == "false" ||
                    broker.number("log.cleaner.threads", 1) == 0;
         })},
        {"SHORT_OFFSET_RETENTION", warning,
         "A consumer group that is stopped for a weekend loses its offsets.",
         "Set offsets.retention.minutes to at least 10080.",
         brokers_where([](const Settings& broker) {
             return broker.number("offsets.retention.minutes", INT32_MAX) <
                    std::int64_t{3} * 24 * 60;
         })},
    };
}

}  // namespace ballast::coordinator
