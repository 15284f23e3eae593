#include "coordinator/upkeep/pass_schedule.hpp"

#include <gtest/gtest.h>

namespace ballast::coordinator {
namespace {

TEST(PassSchedule, BacksOffOnlyWhileNothingChanges) {
    PassSchedule schedule;
    SteadyTime now;
    const auto seconds_after = [&](PassOutcome outcome) {
        schedule.note(outcome, now);
        int seconds = 0;
        for (; !schedule.is_due(now); ++seconds) {
            now += std::chrono::seconds{1};
        }
        return seconds;
    };
    EXPECT_TRUE(schedule.is_due(now));
    for (const int expected : {4, 4, 6, 8, 10, 12, 14, 16, 18, 20, 22, 24, 26, 28, 30, 30}) {
        EXPECT_EQ(seconds_after(PassOutcome::blocked), expected);
    }
    EXPECT_EQ(seconds_after(PassOutcome::unfinished), 4);
    EXPECT_EQ(seconds_after(PassOutcome::blocked), 4);
    EXPECT_EQ(seconds_after(PassOutcome::complete), 30);
}

}  // namespace
}  // namespace ballast::coordinator
