// What is left of a time for several calls, as the limit of the next one.
#pragma once

#include <chrono>

#include "common/base/clock.hpp"

namespace ballast {

// Negative once it is over.
inline std::chrono::milliseconds time_left(SteadyTime until) {
    return std::chrono::duration_cast<std::chrono::milliseconds>(until - SystemClock().steady());
}

}  // namespace ballast
