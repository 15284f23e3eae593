// Source: DescribeTopicPartitionsRequest.json and ...Response.json of Kafka 3.9.
#include "common/kafka/describe_topic_partitions.hpp"

#include "common/kafka/codec.hpp"

namespace ballast::kafka {

namespace {

// A nullable struct has one byte in front: 1, or -1 for null.
constexpr std::int8_t kPresent = 1;
constexpr std::int8_t kNull = -1;

EligiblePartition read_eligible_partition(Reader& reader) {
    EligiblePartition eligible;
    Partition& partition = eligible.partition;
    partition.error = reader.int16();
    partition.index = reader.int32();
    partition.leader = reader.int32();
    partition.leader_epoch = reader.int32();
    reader.compact_int32s(partition.replicas);
    reader.compact_int32s(partition.isr);
    reader.compact_int32s(eligible.eligible_leaders);
    reader.compact_int32s(eligible.last_known_eligible_leaders);
    reader.compact_int32s(partition.offline);
    return eligible;
}

TopicPartitionsPage::Topic read_topic_page(Reader& reader) {
    TopicPartitionsPage::Topic topic;
    topic.error = reader.int16();
    topic.name = reader.compact_nullable_string().value_or("");
    topic.id = reader.uuid();
    topic.internal = reader.boolean();
    topic.partitions = read_structs(reader, 20, read_eligible_partition);
    reader.int32();  // authorized operations
    return topic;
}

std::optional<TopicCursor> read_cursor(Reader& reader) {
    if (reader.int8() < 0) {
        return std::nullopt;
    }
    TopicCursor cursor;
    cursor.topic = reader.compact_string();
    cursor.partition = reader.int32();
    reader.skip_tags();
    return cursor;
}

}  // namespace

std::string encode_describe_topic_partitions(const DescribeTopicPartitions& request) {
    Writer body;
    write_structs(body, request.topics,
                  [&](std::string_view topic) { body.compact_string(topic); });
    body.int32(request.partition_limit);
    body.int8(request.cursor ? kPresent : kNull);
    if (request.cursor) {
        body.compact_string(request.cursor->topic);
        body.int32(request.cursor->partition);
        body.no_tags();
    }
    return finish_request(body);
}

Result<TopicPartitionsPage> decode_describe_topic_partitions(std::string_view body) {
    auto reader = begin_response(body);
    TopicPartitionsPage page;
    page.topics = read_structs(reader, 24, read_topic_page);
    page.next = read_cursor(reader);
    return finish_response(reader, "DescribeTopicPartitions", std::move(page));
}

}  // namespace ballast::kafka
