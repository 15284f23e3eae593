// ListOffsets (key 2), version 6: where partitions begin and end, and what was written when; each
// from its leader.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "common/kafka/api.hpp"
#include "common/kafka/topic_partitions.hpp"

namespace ballast::kafka {

// Which offset is asked for: one of these, or a time in milliseconds since 1970, which means the
// first record that is not older.
constexpr std::int64_t kLatestOffset = -1;
constexpr std::int64_t kEarliestOffset = -2;

// In a tiered topic, each search for a time and each fetch of old records takes one of a broker's
// ten remote readers. Once a hundred wait for them, its consumers get errors.
constexpr std::size_t kMostRemoteReads = 10;

struct ListedOffset {
    std::string topic;
    std::int32_t partition = 0;
    std::int16_t error = 0;  // 6 NOT_LEADER_OR_FOLLOWER: ask another broker
    // Of kLatestOffset the next record that consumers will see (high watermark); -1: no record is
    // that young.
    std::int64_t offset = -1;
    bool operator==(const ListedOffset&) const = default;
};

std::string encode_list_offsets(const std::vector<TopicPartitions>& partitions, std::int64_t which);
// Asks for the last stable offsets, at which the oldest open transactions begin.
std::string encode_list_stable_offsets(const std::vector<TopicPartitions>& partitions);
// Each partition has its own `which`. With `read_committed`, the latest offset is the stable one.
std::string encode_list_offsets(const PartitionOffsets& which, bool read_committed);
// Asks as a replica does, so the answers include the records above the high watermarks. Unlike a
// replica's Fetch, it changes nothing on the leader, and needs only the right to describe.
std::string encode_list_log_ends(const std::vector<TopicPartitions>& partitions);
// Errors: invalid.
Result<std::vector<ListedOffset>> decode_list_offsets(std::string_view body);

}  // namespace ballast::kafka
