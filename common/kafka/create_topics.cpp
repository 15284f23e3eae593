// Source: CreateTopicsRequest.json and CreateTopicsResponse.json of Kafka 3.9.
#include "common/kafka/create_topics.hpp"

#include "common/kafka/codec.hpp"

namespace ballast::kafka {

namespace {

CreatedTopic read_created_topic(Reader& reader) {
    CreatedTopic topic;
    topic.name = reader.compact_string();
    topic.id = reader.uuid();
    topic.error = reader.int16();
    topic.message = reader.compact_nullable_string().value_or("");
    topic.partitions = reader.int32();
    topic.replication_factor = reader.int16();
    for_each_struct(reader, 6, [&] {
        reader.compact_nullable_view();  // name
        reader.compact_nullable_view();  // value
        reader.boolean();                // read-only
        reader.int8();                   // source
        reader.boolean();                // sensitive
    });
    return topic;
}

}  // namespace

std::string encode_create_topics(const CreateTopics& request) {
    Writer body;
    write_structs(body, request.topics, [&](const CreatableTopic& topic) {
        body.compact_string(topic.name);
        body.int32(topic.partitions);
        body.int16(topic.replication_factor);
        write_structs(body, topic.assignments, [&](const auto& assignment) {
            body.int32(assignment.first);
            body.compact_int32s(assignment.second);
        });
        write_structs(body, topic.configs, [&](const auto& config) {
            body.compact_string(config.first);
            body.compact_string(config.second);
        });
    });
    body.timeout(request.timeout);
    body.boolean(request.validate_only);
    return finish_request(body);
}

Result<std::vector<CreatedTopic>> decode_create_topics(std::string_view body) {
    return decode_structs(body, "CreateTopics", 28, read_created_topic);
}

}  // namespace ballast::kafka
