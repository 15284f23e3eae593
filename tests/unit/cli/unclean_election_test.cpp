#include "coordinator/cli/node/unclean_election.hpp"

#include <gmock/gmock.h>

#include <cstdint>

namespace ballast::cli {
namespace {

constexpr std::int16_t kNotController = 41;
constexpr std::int16_t kNoEligibleLeader = 83;
constexpr std::int16_t kElectionNotNeeded = 84;

Result<void> election_answer(std::int16_t error) {
    kafka::ElectionResults results;
    results.partitions.push_back({.topic = "behind", .partition = 0, .error = error});
    return check_elected(results);
}

TEST(UncleanElection, SucceedsIfOnlyTheFirstResponseWasLost) {
    int calls = 0;
    const auto elect = [&] {
        return election_answer(++calls == 1 ? kNotController : kElectionNotNeeded);
    };
    EXPECT_TRUE(elect_until_answered(elect, [] { return false; }));
    EXPECT_EQ(calls, 2);
}

TEST(UncleanElection, GivesUpAfterThreeTimeouts) {
    int calls = 0;
    const auto elect = [&]() -> Result<void> {
        ++calls;
        return fail(ErrorKind::timed_out, "no response");
    };
    EXPECT_FALSE(elect_until_answered(elect, [] { return false; }));
    EXPECT_EQ(calls, 3);
}

TEST(UncleanElection, NamesKafkasErrorAndDoesNotRepeatARefusal) {
    int calls = 0;
    const auto elect = [&] {
        ++calls;
        return election_answer(kNoEligibleLeader);
    };
    const auto result = elect_until_answered(elect, [] { return false; });
    ASSERT_FALSE(result);
    EXPECT_THAT(result.error().message,
                testing::EndsWith("behind-0 failed: ELIGIBLE_LEADERS_NOT_AVAILABLE"));
    EXPECT_EQ(calls, 1);
}

}  // namespace
}  // namespace ballast::cli
