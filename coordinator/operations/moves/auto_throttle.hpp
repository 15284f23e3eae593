// The replication throttle of one broker under `--throttle auto`. Pure.
//
// A canary can be slow for reasons that no throttle changes, so each cut is an experiment. If even
// a twentieth of the rate leaves the canary slow, that is the broker's latency at rest, and the cut
// is undone. A cut that seems to help stays only when it has done so three times in a row, for one,
// two and then three intervals, which no periodic stall can feign.
#pragma once

#include <chrono>
#include <cstdint>

#include "common/base/units.hpp"

namespace ballast::coordinator {

class AutoThrottle {
  public:
    static constexpr std::int64_t kFirst = 32 * kMebi;
    static constexpr std::chrono::seconds kInterval{5};

    // The argument is how long the canary's oldest record has waited.
    void sample(std::chrono::milliseconds wait);
    // Ends an interval. Both rates are bytes per second: what the copies and the clients' writes to
    // the moving partitions take of a throttle. `copied` is negative if it is unknown.
    void adjust(std::int64_t copied, std::int64_t written);
    std::int64_t rate() const { return rate_; }

  private:
    std::int64_t rate_ = kFirst;
    std::int64_t uncut_rate_ = kFirst;
    std::int64_t helpful_rate_ = 0;  // This is the highest with which a cut has helped.
    std::size_t cuts_ = 0;           // They follow each other until the canary is calm.
    int times_helped_ = 0;
    int calm_intervals_ = 0;  // at the present cut
    std::int64_t growth_percent_ = 50;
    // Latencies are mean squares, so that one short stall counts.
    double sum_ = 0;
    int samples_ = 0;
    double rest_ = 0;
    int rest_age_ = 0;    // It counts intervals.
    int rest_tries_ = 0;  // So many intervals are left in which to measure it again.

    void slow_down(double latency);
    void speed_up(bool is_used);
};

}  // namespace ballast::coordinator
