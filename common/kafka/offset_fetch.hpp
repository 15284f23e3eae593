// OffsetFetch (key 9), version 8: what groups have committed, from their coordinator.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "common/kafka/api.hpp"

namespace ballast::kafka {

struct CommittedOffset {
    std::string topic;
    std::int32_t partition = 0;
    std::int64_t offset = -1;  // of the next record to read; -1: none
    std::int16_t error = 0;
    std::int64_t lag = -1;  // of a share group, as Kafka counts it; -1: not reported
    bool operator==(const CommittedOffset&) const = default;
};

struct GroupOffsets {
    std::string group;
    std::int16_t error = 0;  // 16 NOT_COORDINATOR: ask another broker
    std::vector<CommittedOffset> partitions;
};

// All that these groups have committed.
std::string encode_offset_fetch(const std::vector<std::string>& groups);
// Errors: invalid.
Result<std::vector<GroupOffsets>> decode_offset_fetch(std::string_view body);

// Kafka 2.8 answers for one group at a time.
std::string encode_offset_fetch_v7(const std::string& group);
Result<GroupOffsets> decode_offset_fetch_v7(const std::string& group, std::string_view body);

}  // namespace ballast::kafka
