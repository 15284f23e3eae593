// An hour of copying on a model broker. Its canary's latency rises steeply above a capacity, so
// that capacity is the best fixed throttle.
#pragma once

#include <algorithm>

#include "coordinator/operations/moves/auto_throttle.hpp"
#include "tests/sim/agent/random.hpp"

namespace ballast::coordinator::test {

struct ModelBroker {
    std::int64_t capacity = 200 * kMebi;
    std::uint64_t slow_percent = 0;  // These samples are slow for another reason.
    int slow_ms = 500;
    int samples_in_burst = 1;
    int stall_period_ms = 0;  // So often, everything stands still for a second.
};

struct Copied {
    double time_ratio = 0;        // The best fixed throttle has 1.
    double overloaded_share = 0;  // Of the time, the rate was a quarter above the capacity.
};

inline Copied copy_for(int intervals, const ModelBroker& broker, AutoThrottle& throttle,
                       std::uint64_t seed = 1) {
    constexpr int kSamples = 20;
    sim::Random random(seed);
    double used = 0;
    int overloaded = 0;
    bool is_slow = false;
    auto time_ms = static_cast<int>(random.between(0, 60'000));
    for (int interval = 0; interval < intervals; ++interval) {
        const auto load =
            static_cast<double>(throttle.rate()) / static_cast<double>(broker.capacity);
        for (int i = 0; i < kSamples; ++i) {
            is_slow =
                i % broker.samples_in_burst == 0 ? random.chance(broker.slow_percent) : is_slow;
            const auto caused = std::clamp(2000 * (load - 1), 0.0, 3000.0);
            time_ms += 250;
            const auto phase = broker.stall_period_ms == 0 ? 0 : time_ms % broker.stall_period_ms;
            const auto stalled = phase <= 1000 ? phase : 0;
            throttle.sample(std::chrono::milliseconds(static_cast<int>(caused) + stalled +
                                                      (is_slow ? broker.slow_ms : 0)));
        }
        used += std::min(load, 1.0);
        overloaded += load > 1.25 ? 1 : 0;
        throttle.adjust(std::min(throttle.rate(), broker.capacity), 0);
    }
    return {intervals / used, static_cast<double>(overloaded) / intervals};
}

inline Copied worst_of_seeds(const ModelBroker& broker) {
    Copied worst;
    for (std::uint64_t seed = 0; seed < 20; ++seed) {
        AutoThrottle throttle;
        const auto copied = copy_for(720, broker, throttle, seed);
        worst = {std::max(worst.time_ratio, copied.time_ratio),
                 std::max(worst.overloaded_share, copied.overloaded_share)};
    }
    return worst;
}

// The worst of the periods from `least_ms` to `most_ms`.
inline Copied worst_of_stalls(int least_ms, int most_ms) {
    Copied worst;
    for (int period = least_ms; period <= most_ms; period += 500) {
        const auto copied = worst_of_seeds({.stall_period_ms = period});
        worst = {std::max(worst.time_ratio, copied.time_ratio),
                 std::max(worst.overloaded_share, copied.overloaded_share)};
    }
    return worst;
}

}  // namespace ballast::coordinator::test
