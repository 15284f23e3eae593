// FindCoordinator (key 10), version 3. The first such request makes Kafka create its offsets topic.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "common/kafka/api.hpp"

namespace ballast::kafka {

std::string encode_find_coordinator(std::string_view group);
// Returns the broker ID. Errors: invalid; refused, such as COORDINATOR_NOT_AVAILABLE.
Result<std::int32_t> decode_find_coordinator(std::string_view body);

}  // namespace ballast::kafka
