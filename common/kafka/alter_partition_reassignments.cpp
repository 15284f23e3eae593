// Source: AlterPartitionReassignmentsRequest.json and ...Response.json of Kafka 3.9 (KIP-455).
#include "common/kafka/alter_partition_reassignments.hpp"

#include "common/kafka/codec.hpp"

namespace ballast::kafka {

std::string encode_alter_partition_reassignments(const AlterPartitionReassignments& request) {
    Writer body;
    body.timeout(request.timeout);
    write_structs(body, request.topics, [&](const AlterPartitionReassignments::Topic& topic) {
        body.compact_string(topic.name);
        write_structs(body, topic.partitions,
                      [&](const AlterPartitionReassignments::Partition& partition) {
                          body.int32(partition.index);
                          if (partition.replicas) {
                              body.compact_int32s(*partition.replicas);
                          } else {
                              body.compact_array(std::nullopt);
                          }
                      });
    });
    return finish_request(body);
}

Result<ReassignmentResults> decode_alter_partition_reassignments(std::string_view body) {
    auto reader = begin_response(body);
    ReassignmentResults results;
    results.error = reader.int16();
    results.message = reader.compact_nullable_string().value_or("");
    results.partitions = read_partition_results(reader);
    return finish_response(reader, "AlterPartitionReassignments", std::move(results));
}

}  // namespace ballast::kafka
