// When a disk is full if it goes on as it went: from what was free on it, up to two days back.
// Pure.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <vector>

#include "common/base/clock.hpp"

namespace ballast::coordinator {

class DiskGrowth {
  public:
    void take(std::int64_t free_bytes, std::int64_t total_bytes, SteadyTime now);

    // From the last take() on. Empty: it does not fill, or was watched for less than an hour.
    std::optional<std::chrono::hours> left() const;

  private:
    struct Sample {
        SteadyTime at;
        std::int64_t free;
    };
    std::vector<Sample> samples_;  // ascending, one for each interval_
    std::int64_t total_ = 0;
    std::chrono::minutes interval_{2};
};

}  // namespace ballast::coordinator
