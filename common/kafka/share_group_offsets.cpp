// Source: the DescribeShareGroupOffsets and AlterShareGroupOffsets message schemas of Kafka 4.4.
#include "common/kafka/share_group_offsets.hpp"

#include <map>

namespace ballast::kafka {
namespace {

// []{TopicName, TopicId, []{...}}: `read(topic)` takes a partition's fields up to its tags.
template <class Read>
void read_share_partitions(Reader& reader, std::size_t min_bytes, Read read) {
    for (auto topics = reader.compact_array(19); topics > 0 && !reader.failed(); --topics) {
        const auto topic = reader.compact_string();
        reader.uuid();
        for (auto left = reader.compact_array(min_bytes); left > 0 && !reader.failed(); --left) {
            read(topic);
            reader.skip_tags();
        }
        reader.skip_tags();
    }
}

}  // namespace

std::string encode_describe_share_offsets(const std::vector<std::string>& groups) {
    Writer body;
    body.compact_elements(groups, [&](const std::string& group) {
        body.compact_string(group);
        body.compact_array(std::nullopt);  // all topics
        body.no_tags();
    });
    body.no_tags();
    return body.take();
}

Result<std::vector<GroupOffsets>> decode_describe_share_offsets(std::int16_t version,
                                                                std::string_view body) {
    Reader reader(body);
    reader.int32();  // throttle time
    auto groups = reader.compact_elements(6, [version](Reader& each) {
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
        each.skip_tags();
        return group;
    });
    reader.skip_tags();
    TRY_VOID(reader.finish("DescribeShareGroupOffsets"));
    return groups;
}

std::string encode_alter_share_offsets(const std::string& group,
                                       const std::vector<NewOffset>& offsets) {
    std::map<std::string, std::vector<NewOffset>> topics;
    for (const auto& offset : offsets) {
        topics[offset.topic].push_back(offset);
    }
    Writer body;
    body.compact_string(group);
    body.compact_elements(topics, [&](const auto& topic) {
        body.compact_string(topic.first);
        body.compact_elements(topic.second, [&](const NewOffset& offset) {
            body.int32(offset.partition);
            body.int64(offset.offset);
            body.no_tags();
        });
        body.no_tags();
    });
    body.no_tags();
    return body.take();
}

Result<AlteredShareOffsets> decode_alter_share_offsets(std::string_view body) {
    Reader reader(body);
    AlteredShareOffsets altered;
    reader.int32();  // throttle time
    altered.error = reader.int16();
    reader.compact_nullable_view();  // error message
    read_share_partitions(reader, 8, [&](const std::string& topic) {
        auto& partition = altered.partitions.emplace_back();
        partition.topic = topic;
        partition.partition = reader.int32();
        partition.error = reader.int16();
        reader.compact_nullable_view();  // error message
    });
    reader.skip_tags();
    TRY_VOID(reader.finish("AlterShareGroupOffsets"));
    return altered;
}

}  // namespace ballast::kafka
