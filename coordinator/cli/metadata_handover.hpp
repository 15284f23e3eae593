// The end of the way back from controllers to ZooKeeper. The controllers' JVMs have ended; until
// this is over the cluster has no controller.
#pragma once

#include <filesystem>
#include <vector>

#include "common/kafka/partition_epochs.hpp"
#include "coordinator/cli/cluster/cluster_folder.hpp"

namespace ballast::cli {

// By a folder `__cluster_metadata-0`: its newest snapshot and what follows. Errors: io, invalid.
Result<kafka::EpochsByTopic> read_partition_epochs(const std::filesystem::path& metadata_log);

// By what controllers under removed/ left, `zookeepers` get each partition's epoch, and then forget
// them: a broker becomes the controller. Can be called again. Errors: as read_partition_epochs(),
// and the agents' own.
Result<void> hand_over_to_zookeeper(const ClusterFolder& folder,
                                    const std::vector<NodeIdentity>& zookeepers,
                                    const std::vector<int>& controllers);

// What it read: ZooKeeper has all of it now.
void remove_former_controllers(const ClusterFolder& folder);

}  // namespace ballast::cli
