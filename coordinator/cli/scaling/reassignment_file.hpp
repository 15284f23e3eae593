// The file of `rebalance --plan`.
#pragma once

#include <json/value.h>

#include <cstddef>
#include <string_view>

#include "common/base/result.hpp"

namespace ballast::cli {

constexpr std::size_t kLargestPlan = std::size_t{4} << 20U;

// Takes the JSON of a plan, or the whole output of `kafka-reassign-partitions --generate`, of which
// it returns the proposed assignment. Errors: invalid.
Result<Json::Value> parse_reassignment_file(std::string_view text);

}  // namespace ballast::cli
