// Chooses the part of an exhaustive test that one run makes.
#pragma once

#include <fmt/format.h>

#include <chrono>
#include <cstdlib>

#include "common/base/text.hpp"

namespace ballast::test {

// The number changes every day, so that runs on different days try different seeds and kill points.
inline int sample_number() {
    static const int kNumber = [] {
        const auto today = std::chrono::floor<std::chrono::days>(std::chrono::system_clock::now());
        const char* const given = std::getenv("BALLAST_SAMPLE");
        const auto chosen =
            parse_integer(given == nullptr ? "" : given).value_or(today.time_since_epoch().count());
        fmt::print("BALLAST_SAMPLE={} repeats this run\n", chosen);
        return static_cast<int>(chosen);
    }();
    return kNumber;
}

}  // namespace ballast::test
