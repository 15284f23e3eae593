// Produce (key 0), version 9, for one empty record with acks=all.
#pragma once

#include <string>
#include "common/base/clock.hpp"
#include "common/base/result.hpp"

namespace ballast::kafka {

std::string encode_produce_probe(std::string_view topic, std::int32_t partition, WallTime now,
                                 std::chrono::milliseconds timeout);
// Errors: invalid; refused, with Kafka's code.
Result<void> decode_produce(std::string_view body);

}  // namespace ballast::kafka
