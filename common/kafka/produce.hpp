// Produce (key 0), version 9, for one batch.
#pragma once

#include <map>
#include <string>
#include "common/base/clock.hpp"
#include "common/base/result.hpp"

namespace ballast::kafka {

// These two use acks=all. The map has the keys and values. An empty value is written as a
// tombstone.
std::string encode_produce(std::string_view topic, std::int32_t partition,
                           const std::map<std::string, std::string>& records, WallTime now,
                           std::chrono::milliseconds timeout);
// It has one record, with a null key and an empty value.
std::string encode_produce_probe(std::string_view topic, std::int32_t partition, WallTime now,
                                 std::chrono::milliseconds timeout);
// It has one record of `record_bytes`, with acks=1, and `padding` more bytes that are not stored.
std::string encode_large_produce(std::string_view topic, std::int32_t partition, WallTime now,
                                 std::size_t record_bytes, std::size_t padding);
// Errors of both: invalid; refused, with Kafka's code.
Result<void> decode_produce(std::string_view body);
struct Produced {
    std::int64_t offset = 0;
    std::int64_t log_start = 0;
};
Result<Produced> decode_produced(std::string_view body);

}  // namespace ballast::kafka
