// Source: DescribeClusterRequest.json and DescribeClusterResponse.json of Kafka 3.9.
#include "common/kafka/describe_cluster.hpp"

#include "common/kafka/codec.hpp"

namespace ballast::kafka {

Result<ClusterDescription> decode_describe_controllers(std::string_view body) {
    auto reader = begin_response(body);
    ClusterDescription cluster;
    cluster.error = reader.int16();
    cluster.message = reader.compact_nullable_string().value_or("");
    reader.int8();  // the type of endpoint
    cluster.cluster_id = reader.compact_string();
    cluster.controller_id = reader.int32();
    cluster.brokers = reader.compact_elements(11, read_broker);
    reader.int32();  // authorized operations, not asked for
    return finish_response(reader, "DescribeCluster", std::move(cluster));
}

std::string encode_describe_controllers() {
    constexpr std::int8_t kControllers = 2;
    Writer body;
    body.boolean(false);  // authorized operations
    body.int8(kControllers);
    return finish_request(body);
}

}  // namespace ballast::kafka
