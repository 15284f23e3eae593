// Source: ListPartitionReassignmentsRequest.json and ...Response.json of Kafka 3.9 (KIP-455).
#include "common/kafka/list_partition_reassignments.hpp"

#include "common/kafka/codec.hpp"

namespace ballast::kafka {

std::string encode_list_partition_reassignments(const ListPartitionReassignments& request) {
    Writer body;
    body.timeout(request.timeout);
    if (request.topics) {
        write_topic_partitions(body, *request.topics);
    } else {
        body.compact_array(std::nullopt);
    }
    return finish_request(body);
}

Result<OngoingReassignments> decode_list_partition_reassignments(std::string_view body) {
    auto reader = begin_response(body);
    OngoingReassignments ongoing;
    ongoing.error = reader.int16();
    ongoing.message = reader.compact_nullable_string().value_or("");
    read_partitions_by_topic(reader, 8, [&](const std::string& topic) {
        OngoingReassignment& reassignment = ongoing.partitions.emplace_back();
        reassignment.topic = topic;
        reassignment.partition = reader.int32();
        reader.compact_int32s(reassignment.replicas);
        reader.compact_int32s(reassignment.adding);
        reader.compact_int32s(reassignment.removing);
    });
    return finish_response(reader, "ListPartitionReassignments", std::move(ongoing));
}

}  // namespace ballast::kafka
