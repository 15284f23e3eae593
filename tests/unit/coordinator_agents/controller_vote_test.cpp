#include "coordinator/agents/controller_vote.hpp"

#include <gtest/gtest.h>

namespace ballast::coordinator {
namespace {

kafka::QuorumReplica replica(int id, unsigned char disk, int last_fetch = 0) {
    kafka::QuorumReplica one{.id = id, .last_fetch = last_fetch, .caught_up = last_fetch};
    one.directory.bytes[0] = disk;
    return one;
}

TEST(ControllerVote, OfALostDiskGoesBeforeThatOfTheNewOneComes) {
    kafka::QuorumDescription quorum{.leader = 0,
                                    .voters = {replica(0, 1), replica(1, 2)},
                                    .observers = {replica(1, 9, 70), replica(5, 5, 70)}};
    EXPECT_EQ(next_vote_change(quorum, 1, true).leaves, &quorum.voters[1]);
    quorum.voters.pop_back();
    EXPECT_EQ(next_vote_change(quorum, 1, true).joins, &quorum.observers[0]);
    quorum.voters.push_back(replica(1, 9));
    const auto done = next_vote_change(quorum, 1, true);
    EXPECT_TRUE(done.leaves == nullptr && done.joins == nullptr)
        << "it is still told as a follower";
    EXPECT_EQ(next_vote_change(quorum, 0, true).leaves, nullptr);
}

// Kafka tells the lost disk for minutes among those who follow.
TEST(ControllerVote, ComesToTheDiskThatFollowsNow) {
    kafka::QuorumDescription quorum{.leader = 0,
                                    .voters = {replica(0, 1, 80)},
                                    .observers = {replica(1, 2, 10), replica(1, 9, 70)}};
    EXPECT_EQ(next_vote_change(quorum, 1, true).joins, &quorum.observers[1]);
    quorum.voters.push_back(replica(1, 9, 75));
    const auto done = next_vote_change(quorum, 1, true);
    EXPECT_TRUE(done.leaves == nullptr && done.joins == nullptr);
}

}  // namespace
}  // namespace ballast::coordinator
