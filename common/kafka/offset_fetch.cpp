// Source: OffsetFetchRequest.json and OffsetFetchResponse.json of Kafka 3.9 (KIP-709).
#include "common/kafka/offset_fetch.hpp"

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
    reader.skip_tags();
    return group;
}

}  // namespace

std::string encode_offset_fetch(const std::vector<std::string>& groups) {
    Writer body;
    body.compact_elements(groups, [&](const std::string& group) {
        body.compact_string(group);
        body.compact_array(std::nullopt);  // of all topics
        body.no_tags();
    });
    body.boolean(false);  // an open transaction's commits do not make it wait
    body.no_tags();
    return body.take();
}

Result<std::vector<GroupOffsets>> decode_offset_fetch(std::string_view body) {
    Reader reader(body);
    reader.int32();  // throttle time
    auto groups = reader.compact_elements(
        5, [](Reader& from) { return read_group_offsets(from, from.compact_string()); });
    reader.skip_tags();
    TRY_VOID(reader.finish("OffsetFetch"));
    return groups;
}

std::string encode_offset_fetch_v7(const std::string& group) {
    Writer body;
    body.compact_string(group);
    body.compact_array(std::nullopt);  // all topics
    body.boolean(false);               // require stable offsets
    body.no_tags();
    return body.take();
}

Result<GroupOffsets> decode_offset_fetch_v7(const std::string& group, std::string_view body) {
    Reader reader(body);
    reader.int32();  // throttle time
    auto offsets = read_group_offsets(reader, group);
    TRY_VOID(reader.finish("OffsetFetch"));
    return offsets;
}

}  // namespace ballast::kafka
