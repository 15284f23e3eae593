#pragma once

#include <chrono>

#include "common/base/clock.hpp"

namespace ballast::test {

// Each reading of the steady time moves it by a second, so that deadlines pass without waiting.
struct HastyClock final : Clock {
    mutable std::chrono::seconds now{0};

    SteadyTime steady() const override { return SteadyTime{++now}; }
    WallTime wall() const override { return WallTime{now}; }
};

}  // namespace ballast::test
