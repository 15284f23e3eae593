// DescribeCluster (key 60), version 1: the KRaft controllers and their leader.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "common/kafka/metadata.hpp"

namespace ballast::kafka {

struct ClusterDescription {
    std::int16_t error = 0;
    std::string message;  // empty: none
    std::string cluster_id;
    std::int32_t controller_id = -1;  // -1: none known
    std::vector<Broker> brokers;
};

// Version 1, asked of a controller of its own: `brokers` are the controllers, `controller_id` leads
// them.
std::string encode_describe_controllers();
Result<ClusterDescription> decode_describe_controllers(std::string_view body);

}  // namespace ballast::kafka
