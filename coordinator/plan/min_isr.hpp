// Which min.insync.replicas holds for a partition: its topic's own, or else that of the broker that
// leads it, which may differ from broker to broker. Pure.
// Source: kafka.cluster.Partition.effectiveMinIsr looks at the leader's own log.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "coordinator/model/cluster_view.hpp"

namespace ballast::coordinator {

class MinIsr {
  public:
    // `kafka` outlives this.
    explicit MinIsr(const KafkaView& kafka);

    // The largest that holds whichever in-sync replica leads, but for those in `stopped`; empty:
    // not known. Who is not registered in Kafka leads nothing until it is back.
    std::optional<int> most(const PartitionView& partition, ReplicaSet stopped = 0) const;
    // The smallest one, likewise.
    std::optional<int> least(const PartitionView& partition) const;
    // What holds while this one of its replicas leads.
    std::optional<int> under(const PartitionView& partition, std::size_t replica) const;
    // Whether its leader requires more in-sync replicas than it has replicas, as Kafka before 3.7
    // can. Every write with acks=all then fails.
    bool exceeds_replicas(const PartitionView& partition) const;
    // Where brokers differ, or do not tell, what each has; else empty. Goes behind a sentence.
    std::string differences() const;

  private:
    struct Range {
        int least = 1;
        int most = 1;
    };
    std::optional<Range> range(const PartitionView& partition, ReplicaSet stopped) const;
    std::optional<std::int16_t> of_topic(const PartitionView& partition) const {
        return kafka_.partitions.topics()[partition.topic].min_isr;
    }

    static constexpr std::int16_t kLeadsNothing = 0;
    static constexpr std::int16_t kNotKnown = -1;

    const KafkaView& kafka_;
    std::vector<std::int16_t> of_brokers_;  // by BrokerIndex
};

}  // namespace ballast::coordinator
