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

std::string encode_describe_cluster_rights() {
    Writer body;
    body.boolean(true);  // authorized operations
    return finish_request(body);
}

Result<bool> decode_may_alter_cluster(std::string_view body) {
    constexpr std::uint32_t kAlter = 1U << 7U;
    auto reader = begin_response(body);
    const auto error = reader.int16();
    const auto message = reader.compact_nullable_string().value_or("");
    reader.compact_string();  // the cluster ID
    reader.int32();           // the controller
    reader.compact_elements(11, read_broker);
    const auto operations = static_cast<std::uint32_t>(reader.int32());
    TRY_VOID(finish_response(reader, "DescribeCluster"));
    TRY_VOID(check_error(error, message));
    return (operations & kAlter) != 0;
}
std::string encode_describe_controllers() {
    constexpr std::int8_t kControllers = 2;
    Writer body;
    body.boolean(false);  // authorized operations
    body.int8(kControllers);
    return finish_request(body);
}

}  // namespace ballast::kafka
