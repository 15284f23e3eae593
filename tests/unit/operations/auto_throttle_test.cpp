#include "coordinator/operations/moves/auto_throttle.hpp"

#include <gtest/gtest.h>

#include "tests/sim/coordinator/throttle_model.hpp"

namespace ballast::coordinator::test {
namespace {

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

TEST(AutoThrottle, IsNotFooledByAPeriodicStall) {
    const auto worst = worst_of_stalls(8000, 12'000);
    EXPECT_LT(worst.time_ratio, 1.2);
    EXPECT_LT(worst.overloaded_share, 0.15);
    EXPECT_LT(worst_of_stalls(2000, 40'000).time_ratio, 2);
}

TEST(AutoThrottle, FollowsACapacityThatFallsToATenthWithinTwoMinutes) {
    AutoThrottle throttle;
    copy_for(100, {}, throttle);
    copy_for(24, {.capacity = 20 * kMebi}, throttle);
    EXPECT_LT(copy_for(100, {.capacity = 20 * kMebi}, throttle).overloaded_share, 0.05);
}

TEST(AutoThrottle, StaysWithinTheReachOfACutIfItsUseIsUnknown) {
    AutoThrottle throttle;
    for (int interval = 0; interval < 100; ++interval) {
        throttle.adjust(-1, 0);
    }
    EXPECT_LT(throttle.rate() / 20, 2 * AutoThrottle::kFirst);
}

TEST(AutoThrottle, ProtectsClientsAgainOnceTheNoiseHasEnded) {
    AutoThrottle throttle;
    copy_for(100, {.slow_percent = 100, .slow_ms = 1500}, throttle);
    copy_for(100, {}, throttle);
    EXPECT_LT(copy_for(100, {}, throttle).overloaded_share, 0.1);
}

}  // namespace
}  // namespace ballast::coordinator::test
