// Source: OffsetFetchRequest.json and OffsetFetchResponse.json of Kafka 3.9 (KIP-709).
#include "common/kafka/offset_fetch.hpp"

#include "common/kafka/codec.hpp"
#include "common/kafka/topic_partitions.hpp"

namespace ballast::kafka {

namespace {

GroupOffsets read_group_offsets(Reader& reader, std::string name) {
    GroupOffsets group;
    group.group = std::move(name);
    read_partitions_by_topic(reader, 20, [&](const std::string& topic) {
        CommittedOffset& committed = group.partitions.emplace_back();
        committed.topic = topic;
        committed.partition = reader.int32();
        committed.offset = reader.int64();
        reader.int32();                    // leader epoch
        reader.compact_nullable_string();  // what the consumer noted beside it
        committed.error = reader.int16();
    });
    group.error = reader.int16();
    return group;
}

}  // namespace

std::string encode_offset_fetch(const std::vector<std::string>& groups) {
    Writer body;
    write_structs(body, groups, [&](const std::string& group) {
        body.compact_string(group);
        body.compact_array(std::nullopt);  // of all topics
    });
    body.boolean(false);  // an open transaction's commits do not make it wait
    return finish_request(body);
}

Result<std::vector<GroupOffsets>> decode_offset_fetch(std::string_view body) {
    return decode_structs(body, "OffsetFetch", 5, [](Reader& from) {
        return read_group_offsets(from, from.compact_string());
    });
}

std::string encode_offset_fetch_v7(const std::string& group) {
    Writer body;
    body.compact_string(group);
    body.compact_array(std::nullopt);  // all topics
    body.boolean(false);               // require stable offsets
    return finish_request(body);
}

Result<GroupOffsets> decode_offset_fetch_v7(const std::string& group, std::string_view body) {
    auto reader = begin_response(body);
    auto offsets = read_group_offsets(reader, group);
    return finish_response(reader, "OffsetFetch", std::move(offsets));
}

}  // namespace ballast::kafka
