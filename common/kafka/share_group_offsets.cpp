// Source: the DescribeShareGroupOffsets and AlterShareGroupOffsets message schemas of Kafka 4.4.
#include "common/kafka/share_group_offsets.hpp"

#include <map>

#include "common/kafka/codec.hpp"

namespace ballast::kafka {
namespace {

// []{TopicName, TopicId, []{...}}: `read(topic)` takes a partition's fields up to its tags.
template <class Read>
void read_share_partitions(Reader& reader, std::size_t min_bytes, Read read) {
    for_each_struct(reader, 19, [&] {
        const auto topic = reader.compact_string();
        reader.uuid();
        for_each_struct(reader, min_bytes, [&] { read(topic); });
    });
}

}  // namespace

std::string encode_describe_share_offsets(const std::vector<std::string>& groups) {
    Writer body;
    write_structs(body, groups, [&](const std::string& group) {
        body.compact_string(group);
        body.compact_array(std::nullopt);  // all topics
    });
    return finish_request(body);
}

Result<std::vector<GroupOffsets>> decode_describe_share_offsets(std::int16_t version,
                                                                std::string_view body) {
    return decode_structs(body, "DescribeShareGroupOffsets", 6, [version](Reader& each) {
        GroupOffsets group;
        group.group = each.compact_string();
        read_share_partitions(each, 20, [&](const std::string& topic) {
            auto& partition = group.partitions.emplace_back();
            partition.topic = topic;
            partition.partition = each.int32();
            partition.offset = each.int64();
            each.int32();  // leader epoch
            partition.lag = version >= 1 ? each.int64() : -1;
            partition.error = each.int16();
            each.compact_nullable_view();  // error message
        });
        group.error = each.int16();
        each.compact_nullable_view();  // error message
        return group;
    });
}

std::string encode_alter_share_offsets(const std::string& group,
                                       const std::vector<NewOffset>& offsets) {
    std::map<std::string, std::vector<NewOffset>> topics;
    for (const auto& offset : offsets) {
        topics[offset.topic].push_back(offset);
    }
    Writer body;
    body.compact_string(group);
    write_structs(body, topics, [&](const auto& topic) {
        body.compact_string(topic.first);
        write_structs(body, topic.second, [&](const NewOffset& offset) {
            body.int32(offset.partition);
            body.int64(offset.offset);
        });
    });
    return finish_request(body);
}

Result<AlteredShareOffsets> decode_alter_share_offsets(std::string_view body) {
    auto reader = begin_response(body);
    AlteredShareOffsets altered;
    altered.error = reader.int16();
    reader.compact_nullable_view();  // error message
    read_share_partitions(reader, 8, [&](const std::string& topic) {
        auto& partition = altered.partitions.emplace_back();
        partition.topic = topic;
        partition.partition = reader.int32();
        partition.error = reader.int16();
        reader.compact_nullable_view();  // error message
    });
    return finish_response(reader, "AlterShareGroupOffsets", std::move(altered));
}

}  // namespace ballast::kafka
