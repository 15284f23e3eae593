// Source: DeleteTopicsRequest.json and DeleteTopicsResponse.json of Kafka 3.9.
#include "common/kafka/delete_topics.hpp"

#include "common/kafka/codec.hpp"

namespace ballast::kafka {

namespace {

DeletedTopic read_deleted_topic(Reader& reader) {
    return {.name = reader.compact_nullable_string().value_or(""),
            .id = reader.uuid(),
            .error = reader.int16(),
            .message = reader.compact_nullable_string().value_or("")};
}

}  // namespace

std::string encode_delete_topics(const DeleteTopics& request) {
    Writer body;
    body.compact_array(request.names.size() + request.ids.size());
    for (const auto& name : request.names) {
        body.compact_string(name);
        body.uuid({});
        body.no_tags();
    }
    for (const auto& id : request.ids) {
        body.compact_nullable_string(std::nullopt);
        body.uuid(id);
        body.no_tags();
    }
    body.timeout(request.timeout);
    return finish_request(body);
}

Result<std::vector<DeletedTopic>> decode_delete_topics(std::string_view body) {
    return decode_structs(body, "DeleteTopics", 21, read_deleted_topic);
}

}  // namespace ballast::kafka
