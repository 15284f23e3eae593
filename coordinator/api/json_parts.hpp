// Small conversions that all answers share.
#pragma once

#include <json/forwards.h>

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "common/base/clock.hpp"
#include "common/base/json.hpp"

namespace ballast::coordinator {

Json::Value count_value(std::size_t count);

inline std::int64_t as_count(std::size_t count) {
    return static_cast<std::int64_t>(count);
}

// In milliseconds, which is what a clock that is asked once a second can tell.
double seconds_between(SteadyTime from, SteadyTime to);
std::optional<double> seconds_since(const std::optional<SteadyTime>& from, SteadyTime now);

}  // namespace ballast::coordinator
