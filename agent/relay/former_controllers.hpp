// On the way back to ZooKeeper: what controllers that are gone left there, so that a broker becomes
// the controller again.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <chrono>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.hpp"
#include "common/cluster/node_identity.hpp"

namespace ballast::agent {

// Pure. Whether /controller or /migration, by its content, is one of these controllers'. Nothing
// else is, also where it cannot be read.
bool is_of_controllers(std::string_view znode, std::string_view data, const std::vector<int>& ids);

// By this ZooKeeper server, and only as long as the znodes are as they were read; before that
// /controller_epoch is raised to the controllers' own. The paths that are deleted. Errors: as
// zookeeper::Session has them; refused (code CONTROLLER_LIVES: /controller is a broker's).
boost::asio::awaitable<Result<std::vector<std::string>>> forget_controllers(
    NodeIdentity identity, std::vector<int> ids, std::chrono::milliseconds limit);

struct PartitionEpoch {
    std::string topic;
    std::int32_t partition = 0;
    std::int32_t epoch = 0;
};

// Kafka takes the version of a partition's znode for its epoch, and brokers pass over whatever is
// older than what they had from the controllers. These write several changes at once, so that the
// version falls behind: this raises it, and leaves the data as they are. How many it raised; what
// is not there is passed over. Errors: as zookeeper::Session has them.
boost::asio::awaitable<Result<int>> raise_partition_versions(NodeIdentity identity,
                                                             std::vector<PartitionEpoch> partitions,
                                                             std::chrono::milliseconds limit);

}  // namespace ballast::agent
