// Source: CreatePartitionsRequest.json and CreatePartitionsResponse.json of Kafka 3.9.
#include "common/kafka/create_partitions.hpp"

#include "common/kafka/codec.hpp"

namespace ballast::kafka {

std::string encode_create_partitions(const CreatePartitions& request) {
    return encode_create_partitions_of({&request, 1});
}

std::string encode_create_partitions_of(std::span<const CreatePartitions> topics) {
    Writer body;
    write_structs(body, topics, [&](const CreatePartitions& request) {
        body.compact_string(request.topic);
        body.int32(request.count);
        if (request.assignments.empty()) {
            body.compact_array(std::nullopt);
        } else {
            write_structs(
                body, request.assignments,
                [&](const std::vector<std::int32_t>& replicas) { body.compact_int32s(replicas); });
        }
    });
    body.timeout(topics.front().timeout);
    body.boolean(topics.front().validate_only);
    return finish_request(body);
}

Result<std::vector<CreatedPartitions>> decode_create_partitions(std::string_view body) {
    return decode_structs(body, "CreatePartitions", 5, [](Reader& from) {
        return CreatedPartitions{.topic = from.compact_string(),
                                 .error = from.int16(),
                                 .message = from.compact_nullable_string().value_or("")};
    });
}

}  // namespace ballast::kafka
