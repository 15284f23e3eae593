// DeleteRecords (key 21), version 2: advances the log start offsets of partitions at their leader.
#pragma once

#include <map>

#include "common/kafka/topic_partitions.hpp"

namespace ballast::kafka {

// `offsets` has the new log start offset of each partition.
std::string encode_delete_records(std::string_view topic,
                                  const std::map<std::int32_t, std::int64_t>& offsets,
                                  std::chrono::milliseconds timeout);
// Errors: invalid.
Result<std::vector<PartitionResult>> decode_delete_records(std::string_view body);

}  // namespace ballast::kafka
