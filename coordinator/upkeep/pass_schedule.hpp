// Decides when the next declaration pass runs. Pure.
#pragma once

#include <algorithm>
#include <chrono>
#include <cstdint>

#include "common/base/clock.hpp"

namespace ballast::coordinator {

enum class PassOutcome : std::uint8_t {
    complete,
    unfinished,  // It made progress, did not ask Kafka at all, or left something urgent.
    blocked,
};

class PassSchedule {
  public:
    bool is_due(SteadyTime now) const { return now >= due_; }

    // Blocked passes slow down to the rate of the check for drift.
    void note(PassOutcome outcome, SteadyTime now) {
        blocked_passes_ = outcome == PassOutcome::blocked ? blocked_passes_ + 1 : 0;
        due_ = now + (outcome == PassOutcome::complete
                          ? kDriftPeriod
                          : std::clamp(kBackoffStep * blocked_passes_, kRetry, kDriftPeriod));
    }

  private:
    static constexpr std::chrono::seconds kRetry{4};
    static constexpr std::chrono::seconds kBackoffStep{2};
    static constexpr std::chrono::seconds kDriftPeriod{30};

    SteadyTime due_;
    std::int64_t blocked_passes_ = 0;
};

}  // namespace ballast::coordinator
