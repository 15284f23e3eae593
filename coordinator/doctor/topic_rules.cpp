// Audit rules for topics, partitions and consumer groups.
#include <fmt/format.h>
#include <algorithm>
#include <bit>
#include "common/base/text.hpp"
#include "common/kafka/state_topics.hpp"
#include "coordinator/doctor/audit.hpp"
#include "coordinator/plan/min_isr.hpp"

namespace ballast::coordinator {
namespace {

// During a reassignment, Kafka lists the old and the new replicas together.
int target_replicas(const PartitionView& partition) {
    return static_cast<int>(partition.replicas.size()) - std::popcount(partition.removing);
}

Subjects topics_with_too_few_replicas(const AuditFacts& facts) {
    const auto& table = facts.view.kafka.partitions;
    const MinIsr min_isr(facts.view.kafka);
    std::set<std::string> found;
    for (std::size_t place = 0; place < table.partitions(); ++place) {
        if (const auto partition = table.at(place);
            !partition.is_canary && min_isr.exceeds_replicas(partition)) {
            found.insert(table.topics()[partition.topic].name);
        }
    }
    return {found.begin(), found.end()};
}

AuditCheck partitions_where(bool (*is_broken)(const TopicEntry&, const PartitionView&,
                                              std::optional<int> min_isr)) {
    return [is_broken](const AuditFacts& facts) {
        const auto& table = facts.view.kafka.partitions;
        const MinIsr min_isr(facts.view.kafka);
        Subjects found;
        for (const auto& topic : table.topics()) {
            for (auto place = topic.first; place < topic.first + topic.count; ++place) {
                if (const auto partition = table.at(place);
                    !partition.is_canary && is_broken(topic, partition, min_isr.least(partition))) {
                    found.push_back(topic.name);
                    break;
                }
            }
        }
        return found;
    };
}

bool moves_no_replica(const AuditFacts& facts) {
    return facts.view.kafka.reassignments_known &&
           partitions_where([](auto&, auto& partition, auto) {
               return (partition.adding | partition.removing) != 0;
           })(facts)
               .empty();
}

Subjects groups_behind_retention(const AuditFacts& facts) {
    Subjects found;
    for (const auto& group : facts.groups) {
        if (group.has_missed_records) {
            found.push_back(group.name);
        }
    }
    return found;
}

Subjects topics_without_limit(const AuditFacts& facts) {
    auto found = topics_where([](const Settings& topic) {
        return topic.text("cleanup.policy") == "delete" && topic.number("retention.ms", 0) < 0 &&
               topic.number("retention.bytes", 0) < 0 &&
               topic.text("remote.storage.enable") != "true";
    })(facts);
    std::erase_if(found, kafka::is_state_topic);
    return found;
}

// The index of tiered storage may expire later than all records that it lists.
Subjects expiring_state_topics(const AuditFacts& facts) {
    const auto outlives_tiered_records = [&](std::int64_t retention) {
        return std::ranges::none_of(facts.topics, [&](const auto& other) {
            const auto own = other.second.number("retention.ms", -1);
            return other.second.text("remote.storage.enable") == "true" &&
                   (own < 0 || own >= retention);
        });
    };
    Subjects found;
    for (const auto& [name, topic] : facts.topics) {
        const auto retention = topic.number("retention.ms", -1);
        if (kafka::is_state_topic(name) && topic.text("cleanup.policy").contains("delete") &&
            (topic.number("retention.bytes", -1) >= 0 ||
             (retention >= 0 &&
              (name != kafka::kRemoteLogMetadata || !outlives_tiered_records(retention))))) {
            found.push_back(name);
        }
    }
    return found;
}

}  // namespace

std::vector<AuditRule> topic_rules() {
    using enum Severity;
    return {
        {"INTERNAL_TOPIC_REPLICAS", critical,
         "An internal topic has one replica, so one stopped broker halts consumer groups or "
         "transactions.",
         "Reassign the topic to 3 replicas. The broker setting applies only when the topic is "
         "created.",
         partitions_where([](auto& topic, auto& partition, auto) {
             return topic.internal && target_replicas(partition) == 1;
         })},
        {"MIN_ISR_ABOVE_REPLICAS", critical,
         "min.insync.replicas exceeds the replication factor, so Kafka before 3.7 rejects every "
         "write with acks=all.",
         "Add replicas, or lower the topic's min.insync.replicas.", topics_with_too_few_replicas},
        {"SINGLE_REPLICA", warning,
         "With one replica, every restart is an outage and a lost disk loses the records.",
         "Reassign the topic to 3 replicas.",
         partitions_where([](auto& topic, auto& partition, auto) {
             return !topic.internal && target_replicas(partition) == 1;
         })},
        {"TWO_REPLICAS", info, "With two replicas, a restart leaves only one copy of new records.",
         "Reassign the topic to 3 replicas.", partitions_where([](auto&, auto& partition, auto) {
             return target_replicas(partition) == 2;
         })},
        {"MIN_ISR_TOO_HIGH", warning,
         "min.insync.replicas is not below the replication factor, so acks=all writes fail during "
         "every restart.",
         "Add a replica, or lower min.insync.replicas.",
         partitions_where([](auto&, auto& partition, auto min_isr) {
             return target_replicas(partition) > 1 &&
                    min_isr.value_or(0) >= target_replicas(partition);
         })},
        {"MIN_ISR_ONE", warning,
         "With min.insync.replicas=1, a write with acks=all can be acknowledged by one broker and "
         "then lost.",
         "Set min.insync.replicas=2.", partitions_where([](auto&, auto& partition, auto min_isr) {
             return target_replicas(partition) >= 3 && min_isr == 1;
         })},
        {"LEADERS_NOT_PREFERRED", info,
         "The preferred leader is in sync but does not lead, which loads other brokers more.",
         "Run kafka-leader-election with --election-type preferred.",
         partitions_where([](auto&, auto& partition, auto) {
             return partition.leader > 0 && (partition.isr & 1U) != 0 &&
                    (partition.adding | partition.removing) == 0;
         })},
        {"UNCLEAN_ELECTION", warning,
         "An out-of-sync replica may become the leader, which loses acknowledged records.",
         "Set unclean.leader.election.enable=false on the topic, or on the brokers and on "
         "dedicated controllers.",
         topics_where([](const Settings& topic) {
             return topic.text("unclean.leader.election.enable") == "true";
         })},
        {"TINY_SEGMENTS", warning,
         "Segments roll below 1 MiB or within a minute, and many segments exhaust file handles and "
         "memory maps.",
         "Raise segment.bytes or segment.ms.", topics_where([](const Settings& topic) {
             return topic.number("segment.bytes", INT32_MAX) < 1 << 20U ||
                    topic.number("segment.ms", INT32_MAX) < 60'000;
         })},
        {"UNLIMITED_RETENTION", info,
         "The topic is not compacted and has no retention limit, so it grows until the disks are "
         "full.",
         "Set retention.ms or retention.bytes, or use tiered storage.", topics_without_limit},
        {"INTERNAL_TOPIC_EXPIRES", warning,
         "Retention deletes state that the cluster still needs, such as committed offsets or the "
         "index of the records in tiered storage.",
         "Remove the limit: set retention.ms=-1 and retention.bytes=-1 on the topic.",
         expiring_state_topics},
        {"FLUSH_EVERY_RECORD", info, "An fsync after every record limits throughput severely.",
         "Remove flush.messages and rely on replication.", topics_where([](const Settings& topic) {
             return topic.number("flush.messages", 0) == 1;
         })},
        {"TOPIC_THROTTLE_LEFT", warning,
         "Replicas are marked as throttled although no reassignment is running, which can slow "
         "their recovery.",
         "Delete leader.replication.throttled.replicas and follower.replication.throttled.replicas "
         "with kafka-configs.",
         only_if(moves_no_replica, topics_where([](const Settings& topic) {
                     return topic.is_set("leader.replication.throttled.replicas") ||
                            topic.is_set("follower.replication.throttled.replicas");
                 }))},
        {"BROKER_THROTTLE_LEFT", warning,
         "A replication throttle is set although no reassignment is running.",
         "Delete leader.replication.throttled.rate and follower.replication.throttled.rate with "
         "kafka-configs.",
         only_if(moves_no_replica, brokers_where([](const Settings& broker) {
                     return broker.changed.contains("leader.replication.throttled.rate") ||
                            broker.changed.contains("follower.replication.throttled.rate");
                 }))},
        {"GROUP_BEHIND_RETENTION", warning,
         "Records were deleted before the consumer group read them.",
         "Speed up the consumers or lengthen the retention. Delete the group if it is unused.",
         groups_behind_retention},
    };
}

}  // namespace ballast::coordinator
