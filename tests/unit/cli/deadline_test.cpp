#include "coordinator/cli/frame/deadline.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace ballast::cli {
namespace {

TEST(CommandDeadline, NeverExpiresWithoutATimeout) {
    EXPECT_FALSE(Deadline{}.has_expired());
    EXPECT_EQ(Deadline{}.remaining_or(std::chrono::hours{1}), std::chrono::hours{1});
}

TEST(CommandDeadline, CoversAllStepsOfACommand) {
    Deadline deadline{.timeout = std::chrono::hours{3}};
    deadline.start -= std::chrono::hours{2};
    EXPECT_FALSE(deadline.has_expired());
    EXPECT_LE(deadline.followed_by(kRunAgain).remaining_or({}), std::chrono::hours{1});
    deadline.start -= std::chrono::hours{2};
    EXPECT_TRUE(deadline.followed_by(kRunAgain).has_expired());
    EXPECT_EQ(deadline.remaining_or(std::chrono::hours{1}).count(), 0);
}

}  // namespace
}  // namespace ballast::cli
