// The files that a new quorum without ZooKeeper begins with, as `kafka-storage.sh format` writes
// them. Pure.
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

}  // namespace ballast::kafka
