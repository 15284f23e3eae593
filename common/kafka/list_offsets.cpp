// Source: ListOffsetsRequest.json and ListOffsetsResponse.json of Kafka 3.9.
#include "common/kafka/list_offsets.hpp"

#include "common/kafka/codec.hpp"

namespace ballast::kafka {

namespace {

template <class Which>
std::string encode_offset_request(const std::vector<TopicPartitions>& partitions, Which which,
                                  bool reads_committed, std::int32_t replica = -1) {
    Writer body;
    body.int32(replica);
    body.int8(reads_committed ? 1 : 0);
    write_structs(body, partitions, [&](const TopicPartitions& topic) {
        body.compact_string(topic.topic);
        write_structs(body, topic.partitions, [&](std::int32_t partition) {
            body.int32(partition);
            body.int32(-1);  // whatever the leader's epoch is
            body.int64(which(topic.topic, partition));
        });
    });
    return finish_request(body);
}

}  // namespace

std::string encode_list_offsets(const std::vector<TopicPartitions>& partitions,
                                std::int64_t which) {
    return encode_offset_request(
        partitions, [&](const std::string&, std::int32_t) { return which; }, false);
}

std::string encode_list_stable_offsets(const std::vector<TopicPartitions>& partitions) {
    return encode_offset_request(
        partitions, [](const std::string&, std::int32_t) { return kLatestOffset; }, true);
}

std::string encode_list_offsets(const PartitionOffsets& which, bool read_committed) {
    return encode_offset_request(
        topics_in(which),
        [&](const std::string& topic, std::int32_t number) { return which.at({topic, number}); },
        read_committed);
}

std::string encode_list_log_ends(const std::vector<TopicPartitions>& partitions) {
    return encode_offset_request(
        partitions, [](const std::string&, std::int32_t) { return kLatestOffset; }, false, 0);
}

Result<std::vector<ListedOffset>> decode_list_offsets(std::string_view body) {
    auto reader = begin_response(body);
    std::vector<ListedOffset> offsets;
    read_partitions_by_topic(reader, 27, [&](const std::string& topic) {
        ListedOffset& listed = offsets.emplace_back();
        listed.topic = topic;
        listed.partition = reader.int32();
        listed.error = reader.int16();
        reader.int64();  // timestamp
        listed.offset = reader.int64();
        reader.int32();  // leader epoch
    });
    return finish_response(reader, "ListOffsets", std::move(offsets));
}

}  // namespace ballast::kafka
