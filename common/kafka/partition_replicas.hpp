// The replicas of each partition according to a KRaft metadata log. Pure.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "common/kafka/metadata_log.hpp"

namespace ballast::kafka {

struct BrokerLoss {
    std::vector<std::string> out_of_sync;      // Replicas survive, but none is in the ISR.
    std::vector<std::string> without_replica;  // No replica survives.
    // PartitionChangeRecords that take the lost brokers out of each ISR that has a survivor.
    // Otherwise Kafka, which fences brokers in any order, may keep a lost one as its last member.
    std::vector<std::string> records;
};

class PartitionReplicas {
  public:
    // `batch` is what follows a BatchStart. Errors: invalid.
    Result<void> apply(std::string_view batch);

    BrokerLoss without(const std::set<std::int32_t>& lost) const;

  private:
    struct Replicas {
        std::vector<std::int32_t> all;
        std::vector<std::int32_t> isr;
        std::vector<std::int32_t> eligible;
        std::int32_t leader = -1;

        void read(std::uint32_t version, Reader& in);
        void change(Reader& in);
        std::string record_of_change(const Uuid& topic, std::int32_t index,
                                     const Replicas& next) const;
    };
    struct Topic {
        std::string name;
        std::map<std::int32_t, Replicas> partitions;
    };
    std::map<Uuid, Topic> topics_;
};

}  // namespace ballast::kafka
