// The partitions and the producer IDs according to a KRaft metadata log. Pure.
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
    std::vector<std::string> out_of_sync;      // Replicas survive, but Kafka may elect none.
    std::vector<std::string> without_replica;  // No replica survives.
};

class PartitionReplicas {
  public:
    // `batch` is what follows a BatchStart. Errors: invalid.
    Result<void> apply(std::string_view batch);

    BrokerLoss without(const std::set<std::int32_t>& lost) const;

    // The records with which a quorum continues this log in `quorum_epoch` after a recovery.
    //
    // The lost brokers leave each ISR that has a survivor. Otherwise Kafka, which fences brokers in
    // any order, may keep a lost one as its last member.
    //
    // The epochs and the producer IDs skip the values that the lost end of the log may have used.
    // A client ignores a leader whose epoch is lower than one that it has seen, replicas compare
    // their logs by epoch and offset alone, and a broker takes the batches of a second producer
    // with the same ID for duplicates.
    std::vector<std::string> recovery_records(const std::set<std::int32_t>& lost,
                                              std::int32_t quorum_epoch) const;

  private:
    struct Replicas {
        std::vector<std::int32_t> all;
        std::vector<std::int32_t> isr;
        std::vector<std::int32_t> removing;
        std::vector<std::int32_t> adding;
        std::vector<std::int32_t> eligible;
        std::vector<std::int32_t> last_eligible;
        std::string directories;  // The UUIDs in the order of `all`, or none.
        std::int32_t leader = -1;
        std::int8_t leader_recovery = 0;
        std::int64_t leader_epoch = 0;
        std::int64_t epoch = 0;

        void read(std::uint32_t version, Reader& in);
        void change(Reader& in);
        std::string record(const Uuid& topic, std::int32_t index) const;
    };
    struct Topic {
        std::string name;
        std::map<std::int32_t, Replicas> partitions;
    };
    std::map<Uuid, Topic> topics_;
    std::int64_t next_producer_id_ = 0;

    void apply_record(MetadataRecord type, std::uint32_t version, Reader& in);
};

}  // namespace ballast::kafka
