// Source: ConsumerGroupDescribeResponse.json, ShareGroupDescribeResponse.json and
// StreamsGroupDescribeResponse.json of Kafka 4.4.
#include "common/kafka/describe_new_groups.hpp"

#include <map>
#include <utility>

#include "common/kafka/codec.hpp"

namespace ballast::kafka {
namespace {

// The topics that each subtopology reads.
using Topology = std::map<std::string, std::vector<std::string>>;

std::vector<std::string> read_strings(Reader& reader) {
    return reader.compact_elements(1, [](Reader& each) { return each.compact_string(); });
}

std::vector<TopicPartitions> read_assigned_topics(Reader& reader) {
    auto topics = read_structs(reader, 19, [](Reader& each) {
        each.uuid();
        return TopicPartitions{.topic = each.compact_string(), .partitions = each.compact_int32s()};
    });
    reader.skip_tags();
    return topics;
}

// The fields with which a group begins in all three responses.
DescribedGroup read_group_head(Reader& reader, GroupType type) {
    DescribedGroup group;
    group.type = type;
    group.protocol_type = to_string(type);
    group.error = reader.int16();
    group.message = reader.compact_nullable_string().value_or("");
    group.name = reader.compact_string();
    group.state = reader.compact_string();
    reader.int32();  // group epoch
    reader.int32();  // assignment epoch
    return group;
}

GroupMember read_consumer_member(Reader& reader) {
    GroupMember member;
    member.id = reader.compact_string();
    member.instance_id = reader.compact_nullable_string().value_or("");
    reader.compact_nullable_view();  // rack
    reader.int32();                  // member epoch
    member.client_id = reader.compact_string();
    member.host = reader.compact_string();
    read_strings(reader);            // subscribed topics
    reader.compact_nullable_view();  // subscribed pattern
    member.assigned = read_assigned_topics(reader);
    read_assigned_topics(reader);  // target assignment
    return member;
}

GroupMember read_share_member(Reader& reader) {
    GroupMember member;
    member.id = reader.compact_string();
    reader.compact_nullable_view();  // rack
    reader.int32();                  // member epoch
    member.client_id = reader.compact_string();
    member.host = reader.compact_string();
    read_strings(reader);  // subscribed topics
    member.assigned = read_assigned_topics(reader);
    return member;
}

void skip_key_values(Reader& reader) {
    for_each_struct(reader, 3, [&] {
        reader.compact_string();
        reader.compact_string();
    });
}

std::vector<std::string> read_internal_topics(Reader& reader) {
    return read_structs(reader, 9, [](Reader& each) {
        auto name = each.compact_string();
        each.int32();  // partitions
        each.int16();  // replication factor
        skip_key_values(each);
        return name;
    });
}

Topology read_topology(Reader& reader) {
    Topology topology;
    if (reader.int8() < 0) {
        return topology;
    }
    reader.int32();  // topology epoch
    for_each_struct(reader, 6, [&] {
        auto& topics = topology[reader.compact_string()];
        topics = read_strings(reader);
        read_strings(reader);          // repartition sink topics
        read_internal_topics(reader);  // changelog topics
        for (auto& topic : read_internal_topics(reader)) {
            topics.push_back(std::move(topic));
        }
    });
    reader.skip_tags();
    return topology;
}

void skip_task_offsets(Reader& reader) {
    for_each_struct(reader, 14, [&] {
        reader.compact_string();
        reader.int32();
        reader.int64();
    });
}

// The `topic` of each element is the id of a subtopology.
std::vector<TopicPartitions> read_tasks(Reader& reader) {
    return read_structs(reader, 3, [](Reader& each) {
        return TopicPartitions{.topic = each.compact_string(), .partitions = each.compact_int32s()};
    });
}

std::vector<TopicPartitions> read_active_tasks(Reader& reader) {
    auto active = read_tasks(reader);
    read_tasks(reader);  // standby
    read_tasks(reader);  // warm-up
    reader.skip_tags();
    return active;
}

GroupMember read_streams_member(Reader& reader) {
    GroupMember member;
    member.id = reader.compact_string();
    reader.int32();  // member epoch
    member.instance_id = reader.compact_nullable_string().value_or("");
    reader.compact_nullable_view();  // rack
    member.client_id = reader.compact_string();
    member.host = reader.compact_string();
    reader.int32();            // topology epoch
    reader.compact_string();   // process id
    if (reader.int8() >= 0) {  // endpoint for interactive queries
        reader.compact_string();
        reader.int16();
        reader.skip_tags();
    }
    skip_key_values(reader);  // client tags
    skip_task_offsets(reader);
    skip_task_offsets(reader);
    member.assigned = read_active_tasks(reader);
    read_active_tasks(reader);  // target assignment
    reader.boolean();           // whether it uses the classic protocol
    return member;
}

// Each task stands for one partition of every topic of its subtopology, so a small response can
// describe a huge assignment. `budget` bounds the bytes that all groups may expand to.
void expand_tasks(GroupMember& member, const Topology& topology, std::size_t& budget) {
    std::vector<TopicPartitions> assigned;
    for (const auto& tasks : member.assigned.value_or(std::vector<TopicPartitions>())) {
        const auto topics = topology.find(tasks.topic);
        if (topics == topology.end()) {
            continue;
        }
        for (const auto& topic : topics->second) {
            const auto size = sizeof(TopicPartitions) + topic.size() +
                              tasks.partitions.size() * sizeof(std::int32_t);
            if (size > budget) {
                budget = 0;
                member.assigned.reset();
                return;
            }
            budget -= size;
            assigned.push_back({.topic = topic, .partitions = tasks.partitions});
        }
    }
    member.assigned = std::move(assigned);
}

// `read_rest` reads the fields between a group's head and its authorized operations.
template <class ReadRest>
Result<std::vector<DescribedGroup>> decode_groups(std::string_view body, GroupType type,
                                                  std::string_view api, ReadRest read_rest) {
    return decode_structs(body, api, 20, [&](Reader& each) {
        auto group = read_group_head(each, type);
        read_rest(each, group);
        each.int32();  // authorized operations
        return group;
    });
}

}  // namespace

Result<std::vector<DescribedGroup>> decode_consumer_group_describe(std::string_view body) {
    return decode_groups(body, GroupType::consumer, "ConsumerGroupDescribe",
                         [](Reader& reader, DescribedGroup& group) {
                             group.protocol = reader.compact_string();
                             group.members = read_structs(reader, 16, read_consumer_member);
                         });
}

Result<std::vector<DescribedGroup>> decode_share_group_describe(std::string_view body) {
    return decode_groups(body, GroupType::share, "ShareGroupDescribe",
                         [](Reader& reader, DescribedGroup& group) {
                             group.protocol = reader.compact_string();
                             group.members = read_structs(reader, 12, read_share_member);
                         });
}

Result<std::vector<DescribedGroup>> decode_streams_group_describe(std::string_view body) {
    std::size_t budget = kMaxFrame;
    return decode_groups(body, GroupType::streams, "StreamsGroupDescribe",
                         [&budget](Reader& reader, DescribedGroup& group) {
                             const auto topology = read_topology(reader);
                             group.members = read_structs(reader, 28, read_streams_member);
                             for (auto& member : group.members) {
                                 expand_tasks(member, topology, budget);
                             }
                         });
}

}  // namespace ballast::kafka
