#include "coordinator/reconcile/actions/unclean_election.hpp"

#include <gmock/gmock.h>

#include <cstdint>

namespace ballast {
namespace {

constexpr std::int16_t kNotController = 41;
constexpr std::int16_t kNoEligibleLeader = 83;
constexpr std::int16_t kElectionNotNeeded = 84;

Result<void> election_answer(std::int16_t error) {
    kafka::ElectionResults results;
    results.partitions.push_back({.topic = "behind", .partition = 0, .error = error});
    return check_elected(results);
}

TEST(UncleanElection, SucceedsIfAnEarlierElectionHasChosenALeader) {
    EXPECT_TRUE(election_answer(kElectionNotNeeded));
}

TEST(UncleanElection, NamesKafkasError) {
    EXPECT_EQ(election_answer(kNotController).error().code, "NOT_CONTROLLER");
    EXPECT_THAT(election_answer(kNoEligibleLeader).error().message,
                testing::EndsWith("behind-0 failed: ELIGIBLE_LEADERS_NOT_AVAILABLE"));
}

}  // namespace
}  // namespace ballast
