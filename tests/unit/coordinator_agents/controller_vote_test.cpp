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

TEST(ControllerVote, NamesTheListenersOfTheLeader) {
    kafka::QuorumDescription quorum{.leader = 1};
    EXPECT_EQ(listeners_of_new_voter(quorum).at(0).port, 9088);
    quorum.listeners = {{0, {{"CONTROLLER", 9088}}}, {1, {{"CONTROLLER2", 9087}}}};
    const auto listeners = listeners_of_new_voter(quorum);
    ASSERT_EQ(listeners.size(), 1U);
    EXPECT_EQ(listeners.front().name, "CONTROLLER2");
}

TEST(VoterPorts, CountAsFetchedOnceTheyAreCommittedAndInTheLogOfANode) {
    kafka::QuorumDescription quorum{.leader = 0,
                                    .voters = {replica(0, 1), replica(1, 2)},
                                    .observers = {replica(5, 5)},
                                    .listeners = {{0, {{"CONTROLLER", 9088}}}}};
    VoterPorts known;
    const auto fetched_at = [&](int committed, int leader, int follower, int observer) {
        quorum.high_watermark = committed;
        quorum.voters[0].log_end = leader;
        quorum.voters[1].log_end = follower;
        quorum.observers[0].log_end = observer;
        known = update_voter_ports(known, quorum);
        return known.fetched_by;
    };
    EXPECT_EQ(fetched_at(10, 10, 10, 10), (std::set{0, 1, 5}));
    quorum.listeners[0].push_back({"CONTROLLER2", 9087});
    EXPECT_TRUE(fetched_at(10, 20, 10, 20).empty());
    EXPECT_EQ(fetched_at(25, 30, 25, 15), (std::set{0, 1}));
    EXPECT_EQ(fetched_at(35, 40, 35, 20), (std::set{0, 1, 5}));
    EXPECT_EQ(known.of_voters.at(0), (std::set{9087, 9088}));
}

}  // namespace
}  // namespace ballast::coordinator
