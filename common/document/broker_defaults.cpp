#include "common/document/broker_defaults.hpp"

#include "common/document/config_values.hpp"

namespace ballast::document {

std::vector<BrokerDefault> broker_defaults(const Kafka& kafka) {
    const auto replication = replication_of(kafka);
    const bool is_kafka_3 = kafka.version.starts_with("3.");
    std::vector<BrokerDefault> defaults{
        {"default.replication.factor", std::to_string(replication.factor), "1"},
        {"min.insync.replicas", std::to_string(replication.min_insync), "1"},
        {"offsets.topic.replication.factor", std::to_string(replication.offsets_factor), "3"},
        {"transaction.state.log.replication.factor", std::to_string(replication.transaction_factor),
         "3"},
        {"transaction.state.log.min.isr", std::to_string(replication.transaction_min_isr), "2"},
        // A topic that appears by a typing error has nobody who watches it.
        {"auto.create.topics.enable", "false", "true"},
        // An unclean leader loses acknowledged records.
        {"unclean.leader.election.enable", "false", "false"},
        // A follower that asks its new leader a moment too soon waits so long before it asks again,
        // and acks=all with it, at every move of a leader.
        {"replica.fetch.backoff.ms", "100", "1000"},
        // So many fetches that are over stay on the heap, a follower's with 170 bytes for each of
        // its partitions. Kafka's own 1000 and 10,000 partitions on three brokers are 570 MB.
        {"fetch.purgatory.purge.interval.requests", "100", "1000"},
        // Log recovery after an unclean stop is what makes a start long.
        {"num.recovery.threads.per.data.dir", "2", is_kafka_3 ? "1" : "2"},
        {"zookeeper.session.timeout.ms", "18000", "18000", true},
        // Kafka's own 3 tries 5 s apart make the last broker of a cluster that goes down wait 15 s
        // for leaders that nobody can take.
        {"controlled.shutdown.max.retries", "5", "3", true},
        {"controlled.shutdown.retry.backoff.ms", "1000", "5000", true},
        // If the active controller's host dies, admin requests and ISR changes wait this long
        // before the broker tries the new controller. It is half of the default broker session.
        {.key = "controller.socket.timeout.ms",
         .value = "4500",
         .of_kafka = "30000",
         .needs_kraft = true},
    };
    // Kafka 4 refuses a restarted broker until its previous session has expired, and the broker
    // tries again at this interval. A shorter session would fence live brokers on a starved host.
    if (!is_kafka_3) {
        defaults.push_back({kHeartbeatIntervalKey, "500", "2000"});
    }
    // A dynamic change of a setting such as message.max.bytes restarts the log cleaner, which then
    // briefly has two buffers. With Kafka's 128 MiB each, a small heap runs out of memory.
    constexpr std::int64_t kKafkasBuffer = 128 << 20;
    if (const auto heap = kafka.jvm.heap; heap && *heap / 4 < kKafkasBuffer) {
        defaults.push_back(
            {"log.cleaner.dedupe.buffer.size", std::to_string(*heap / 8), "134217728"});
    }
    return defaults;
}

}  // namespace ballast::document
