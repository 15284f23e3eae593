// Source: DescribeGroupsRequest.json, DescribeGroupsResponse.json and
// ConsumerProtocolAssignment.json of Kafka 3.9.
#include "common/kafka/describe_groups.hpp"

#include "common/kafka/codec.hpp"

namespace ballast::kafka {

namespace {

// The group's leader, a client, wrote these bytes: what is wrong with them is wrong with them only.
// Newer versions begin like the first one.
std::optional<std::vector<TopicPartitions>> read_assignment(std::string_view bytes) {
    std::vector<TopicPartitions> topics;
    if (bytes.empty()) {
        return topics;  // nothing is assigned while the group is not stable
    }
    Reader reader(bytes);
    reader.int16();  // version
    const auto count = reader.array(6);
    for (std::size_t i = 0; i < count && !reader.failed(); ++i) {
        TopicPartitions& topic = topics.emplace_back();
        topic.topic = reader.string();
        const auto partitions = reader.array(4);
        for (std::size_t k = 0; k < partitions && !reader.failed(); ++k) {
            topic.partitions.push_back(reader.int32());
        }
    }
    return reader.failed() ? std::nullopt : std::optional(std::move(topics));
}

GroupMember read_member(Reader& reader) {
    GroupMember member;
    member.id = reader.compact_string();
    member.instance_id = reader.compact_nullable_string().value_or("");
    member.client_id = reader.compact_string();
    member.host = reader.compact_string();
    reader.compact_bytes();  // what it subscribes to
    member.assigned = read_assignment(reader.compact_bytes());
    return member;
}

DescribedGroup read_group(Reader& reader) {
    DescribedGroup group;
    group.error = reader.int16();
    group.name = reader.compact_string();
    group.state = reader.compact_string();
    group.protocol_type = reader.compact_string();
    group.protocol = reader.compact_string();
    group.members = read_structs(reader, 7, read_member);
    if (group.protocol_type != "consumer") {
        for (auto& member : group.members) {
            member.assigned.reset();
        }
    }
    reader.int32();  // authorized operations
    return group;
}

}  // namespace

std::string encode_describe_groups(const std::vector<std::string>& groups) {
    Writer body;
    body.compact_elements(groups, [&](const std::string& group) { body.compact_string(group); });
    body.boolean(false);  // authorized operations
    return finish_request(body);
}

Result<std::vector<DescribedGroup>> decode_describe_groups(std::string_view body) {
    return decode_structs(body, "DescribeGroups", 12, read_group);
}

}  // namespace ballast::kafka
