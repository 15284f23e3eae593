// The files that a new quorum without ZooKeeper begins with, as `kafka-storage.sh format` writes
// them, and the segment that a recovered quorum continues with. Pure.
#pragma once

#include <cstdint>
#include <span>
#include <string>

#include "common/base/clock.hpp"
#include "common/kafka/features.hpp"
#include "common/kafka/uuid.hpp"

namespace ballast::kafka {

struct FirstVoter {
    std::int32_t id = 0;
    Uuid directory;  // of its metadata log
    std::string host;
    std::uint16_t port = 0;
};

// __cluster_metadata-0/00000000000000000000-0000000000.checkpoint: who votes, by a quorum whose
// members can change later (KIP-853). `listener` is the first of controller.listener.names.
std::string first_voters(std::span<const FirstVoter> voters, const std::string& listener,
                         WallTime now);

// bootstrap.checkpoint: by which features the cluster begins. Without it each is at 0 but for
// metadata.version.
std::string first_features(std::span<const FeatureLevel> features, WallTime now);

// A log segment from `offset` on that makes `voter` the only voter, followed by these encoded
// metadata records. Kafka takes its voters from the last such record, even an uncommitted one.
std::string sole_voter_segment(const FirstVoter& voter, const std::string& listener,
                               std::int64_t offset, std::int32_t epoch,
                               std::span<const std::string> records, WallTime now);

}  // namespace ballast::kafka
