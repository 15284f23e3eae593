// DescribeGroups (key 15), version 5: groups with their members, from their coordinator.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/kafka/api.hpp"
#include "common/kafka/topic_partitions.hpp"

namespace ballast::kafka {

// The protocol by which a group's members get their partitions.
enum class GroupType : std::uint8_t { classic, consumer, share, streams };

// As Kafka's group.protocol and ListGroups name it.
constexpr std::string_view to_string(GroupType type) {
    constexpr std::array<std::string_view, 4> kNames{"classic", "consumer", "share", "streams"};
    return kNames.at(static_cast<std::size_t>(type));
}

struct GroupMember {
    std::string id;
    std::string instance_id;  // group.instance.id of a static member; empty: a dynamic one
    std::string client_id;
    std::string host;  // "/127.0.0.1", as Java writes addresses
    // None: what the group's leader assigned is no consumer's assignment.
    std::optional<std::vector<TopicPartitions>> assigned;
};

struct DescribedGroup {
    std::int16_t error = 0;  // 16 NOT_COORDINATOR: ask another broker
    std::string name;
    // Stable, Empty, PreparingRebalance, CompletingRebalance; Dead: there is no such classic group.
    std::string state;
    std::string protocol_type;  // as in ListedGroup
    std::string protocol;       // "range": the assignor of a stable group; else empty
    std::vector<GroupMember> members;
    GroupType type = GroupType::classic;
    std::string message = {};  // explains `error`; may be empty
};

std::string encode_describe_groups(const std::vector<std::string>& groups);
// Errors: invalid.
Result<std::vector<DescribedGroup>> decode_describe_groups(std::string_view body);

}  // namespace ballast::kafka
