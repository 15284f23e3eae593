#include "coordinator/api/json_parts.hpp"

#include <json/value.h>

#include <chrono>
#include <cmath>

namespace ballast::coordinator {

Json::Value count_value(std::size_t count) {
    return Json::Value(static_cast<Json::Int64>(count));
}

double seconds_between(SteadyTime from, SteadyTime to) {
    return std::round(std::chrono::duration<double, std::milli>(to - from).count()) / 1000;
}

std::optional<double> seconds_since(const std::optional<SteadyTime>& from, SteadyTime now) {
    return from ? std::optional(seconds_between(*from, now)) : std::nullopt;
}

}  // namespace ballast::coordinator
