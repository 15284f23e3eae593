// ConsumerGroupDescribe (key 69) version 0, ShareGroupDescribe (77) version 1 and
// StreamsGroupDescribe (89) version 0. They describe the groups that DescribeGroups reports as
// Dead because they do not use the classic protocol. All three take the request body of
// encode_describe_groups().
#pragma once

#include <string_view>
#include <vector>

#include "common/kafka/describe_groups.hpp"

namespace ballast::kafka {

// A group of another type has error 69 (GROUP_ID_NOT_FOUND). Errors of all: invalid.
Result<std::vector<DescribedGroup>> decode_consumer_group_describe(std::string_view body);
Result<std::vector<DescribedGroup>> decode_share_group_describe(std::string_view body);
// A member is assigned the partitions of the source and repartition topics of its active tasks.
Result<std::vector<DescribedGroup>> decode_streams_group_describe(std::string_view body);

}  // namespace ballast::kafka
