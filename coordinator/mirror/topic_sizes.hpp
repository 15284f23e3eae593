// How large the source's topics are, and how much room the target has. It blocks.
#pragma once

#include "coordinator/mirror/disk_watch.hpp"
#include "coordinator/mirror/mirror_cluster.hpp"

namespace ballast::mirror {

struct TopicSize {
    std::int64_t bytes = 0;                  // This is one replica of each partition.
    std::optional<kafka::Codec> codec = {};  // It is unknown if no record could be read.
};

// The brokers' figures need DESCRIBE on the cluster, and lack what is in tiered storage. The size
// is then estimated from the offsets and a sample of the batches. Errors: unreachable.
Result<std::map<std::string, TopicSize>> read_topic_sizes(MirrorCluster& source,
                                                          const std::vector<std::string>& topics);

struct FreeSpace {
    std::int64_t bytes = 0;
    std::int64_t before_pause = 0;  // So much of it is above the disks' reserves.
};
// It is empty if a broker does not tell.
std::optional<FreeSpace> read_free_space(MirrorCluster& target);

// Errors: unreachable.
Result<TargetDisks> read_target_disks(MirrorCluster& target, const MirrorState& state);

}  // namespace ballast::mirror
