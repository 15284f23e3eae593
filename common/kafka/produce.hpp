// Produce (key 0), version 9, for one batch with acks=all.
#pragma once

#include <map>
#include <string>
#include "common/base/clock.hpp"
#include "common/base/result.hpp"

namespace ballast::kafka {

// The map has the keys and values. An empty value is written as a tombstone.
std::string encode_produce(std::string_view topic, std::int32_t partition,
                           const std::map<std::string, std::string>& records, WallTime now,
                           std::chrono::milliseconds timeout);
// It has one record, with a null key and an empty value.
std::string encode_produce_probe(std::string_view topic, std::int32_t partition, WallTime now,
                                 std::chrono::milliseconds timeout);
// Errors: invalid; refused, with Kafka's code.
Result<void> decode_produce(std::string_view body);

}  // namespace ballast::kafka
