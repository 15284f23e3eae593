#include "coordinator/plan/held_replicas.hpp"

#include <algorithm>

#include "common/kafka/canary_topic_name.hpp"

namespace ballast::coordinator {

// The canary's records are disposable, and its agents add partitions until their brokers stop.
NamedPartitions replicas_on(const PartitionTable& table, std::int32_t id) {
    NamedPartitions held;
    const auto broker = table.find_broker(id);
    if (!broker) {
        return held;
    }
    for (const auto& topic : table.topics()) {
        for (std::size_t i = 0; topic.name != kafka::kCanaryTopic && i < topic.count; ++i) {
            const auto replicas = table.replicas(topic.first + i);
            if (std::ranges::find(replicas, *broker) != replicas.end()) {
                held.add(table.name(topic.first + i));
            }
        }
    }
    return held;
}

}  // namespace ballast::coordinator
