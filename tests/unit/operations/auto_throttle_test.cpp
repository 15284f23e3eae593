// An hour of copying on a model broker. Its canary's latency rises steeply above a capacity, so
// that capacity is the best fixed throttle.
#include "coordinator/operations/auto_throttle.hpp"

#include <gtest/gtest.h>

#include <iostream>

#include "tests/sim/agent/random.hpp"

namespace ballast::coordinator {
namespace {

struct ModelBroker {
    std::int64_t capacity = 200 * kMebi;
    std::uint64_t slow_percent = 0;  // These samples are slow for another reason.
    int slow_ms = 500;
    int samples_in_burst = 1;
};

struct Copied {
    double time_ratio = 0;        // The best fixed throttle has 1.
    double overloaded_share = 0;  // Of the time, the rate was a quarter above the capacity.
};

Copied copy_for(int intervals, const ModelBroker& broker, AutoThrottle& throttle,
                std::uint64_t seed = 1) {
    constexpr int kSamples = 20;
    sim::Random random(seed);
    double used = 0;
    int overloaded = 0;
    bool is_slow = false;
    for (int interval = 0; interval < intervals; ++interval) {
        const auto load =
            static_cast<double>(throttle.rate()) / static_cast<double>(broker.capacity);
        for (int i = 0; i < kSamples; ++i) {
            is_slow =
                i % broker.samples_in_burst == 0 ? random.chance(broker.slow_percent) : is_slow;
            const auto caused = std::clamp(2000 * (load - 1), 0.0, 3000.0);
            throttle.sample(std::chrono::milliseconds(static_cast<int>(caused) +
                                                      (is_slow ? broker.slow_ms : 0)));
        }
        used += std::min(load, 1.0);
        overloaded += load > 1.25 ? 1 : 0;
        throttle.adjust(std::min(throttle.rate(), broker.capacity), 0);
    }
    return {intervals / used, static_cast<double>(overloaded) / intervals};
}

Copied worst_of_seeds(const ModelBroker& broker) {
    Copied worst;
    for (std::uint64_t seed = 0; seed < 20; ++seed) {
        AutoThrottle throttle;
        const auto copied = copy_for(720, broker, throttle, seed);
        worst = {std::max(worst.time_ratio, copied.time_ratio),
                 std::max(worst.overloaded_share, copied.overloaded_share)};
    }
    std::cout << broker.slow_percent << " % of the samples wait " << broker.slow_ms << " ms, "
              << broker.samples_in_burst << " at a time: " << worst.time_ratio
              << " times the best throttle's time, overloaded in " << worst.overloaded_share
              << "\n";
    return worst;
}

TEST(AutoThrottle, StaysNearTheCapacityOfAQuietBroker) {
    const auto worst = worst_of_seeds({});
    EXPECT_LT(worst.time_ratio, 1.1);
    EXPECT_LT(worst.overloaded_share, 0.05);
}

TEST(AutoThrottle, IgnoresSamplesThatAreSlowForAnotherReason) {
    for (const int slow_ms : {310, 500, 1500}) {
        EXPECT_LT(worst_of_seeds({.slow_percent = 40, .slow_ms = slow_ms}).time_ratio, 1.2);
    }
    EXPECT_LT(worst_of_seeds({.slow_percent = 40}).overloaded_share, 0.1);
}

TEST(AutoThrottle, DoesNotCollapseAtAnyNoise) {
    for (const int burst : {1, 20}) {
        for (const auto percent : {5U, 10U, 20U, 40U, 60U, 100U}) {
            EXPECT_LT(
                worst_of_seeds({.slow_percent = percent, .samples_in_burst = burst}).time_ratio, 2);
        }
    }
}

TEST(AutoThrottle, FollowsACapacityThatFallsToATenthWithinTwoMinutes) {
    AutoThrottle throttle;
    copy_for(100, {}, throttle);
    copy_for(24, {.capacity = 20 * kMebi}, throttle);
    EXPECT_LT(copy_for(100, {.capacity = 20 * kMebi}, throttle).overloaded_share, 0.05);
}

TEST(AutoThrottle, ProtectsClientsAgainOnceTheNoiseHasEnded) {
    AutoThrottle throttle;
    copy_for(100, {.slow_percent = 100, .slow_ms = 1500}, throttle);
    copy_for(100, {}, throttle);
    EXPECT_LT(copy_for(100, {}, throttle).overloaded_share, 0.1);
}

}  // namespace
}  // namespace ballast::coordinator
