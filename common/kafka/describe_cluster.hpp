// DescribeCluster (key 60): the KRaft controllers and their leader, and the rights of a login.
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

// Version 0, asked of a broker: whether the login has the ACL Alter on the cluster.
std::string encode_describe_cluster_rights();
// Errors: invalid; refused, with Kafka's words.
Result<bool> decode_may_alter_cluster(std::string_view body);

}  // namespace ballast::kafka
