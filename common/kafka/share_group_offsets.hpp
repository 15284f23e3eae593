// DescribeShareGroupOffsets (key 90), versions 0 and 1, and AlterShareGroupOffsets (91), version 0.
// A share group commits no offsets: brokers keep a start offset for each of its partitions.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "common/kafka/offset_commit.hpp"
#include "common/kafka/offset_fetch.hpp"

namespace ballast::kafka {

// Asks for all partitions of these groups.
std::string encode_describe_share_offsets(const std::vector<std::string>& groups);
// Version 0 reports no lag. Errors: invalid.
Result<std::vector<GroupOffsets>> decode_describe_share_offsets(std::int16_t version,
                                                                std::string_view body);

// The group must have no members.
std::string encode_alter_share_offsets(const std::string& group,
                                       const std::vector<NewOffset>& offsets);

struct AlteredShareOffsets {
    std::int16_t error = 0;  // 68 NON_EMPTY_GROUP, 69 GROUP_ID_NOT_FOUND, 16 NOT_COORDINATOR
    std::vector<OffsetCommitted> partitions;
};
// Errors: invalid.
Result<AlteredShareOffsets> decode_alter_share_offsets(std::string_view body);

}  // namespace ballast::kafka
