#include "agent/facts/broker_facts.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace ballast::agent {
namespace {

// Controller 100 leads; broker 1 had all of its log so long before it.
kafka::QuorumDescription broker_behind_by(std::int64_t milliseconds) {
    constexpr std::int64_t kNow = 1795440061271;
    return {.leader = 100,
            .voters = {{.id = 100, .caught_up = kNow}, {.id = 101, .caught_up = kNow}},
            .observers = {{.id = 1, .caught_up = kNow - milliseconds}}};
}

TEST(BrokerFacts, CountOnlyFromABrokerThatFollowsTheControllers) {
    EXPECT_TRUE(check_up_to_date(broker_behind_by(500), 1));
    EXPECT_TRUE(check_up_to_date(broker_behind_by(500), 101)) << "a broker may be a controller";
    EXPECT_FALSE(check_up_to_date(broker_behind_by(60'000), 1));
    EXPECT_FALSE(check_up_to_date(broker_behind_by(500), 2)) << "the leader does not know it";
    auto never = broker_behind_by(0);
    never.observers[0].caught_up = -1;
    EXPECT_FALSE(check_up_to_date(never, 1));
}

TEST(BrokerFacts, DoNotCountWhileTheControllersHaveNoLeader) {
    auto quorum = broker_behind_by(0);
    quorum.leader = -1;
    const auto leaderless = check_up_to_date(quorum, 1);
    ASSERT_FALSE(leaderless);
    EXPECT_EQ(leaderless.error().message, "the controller quorum has no leader");
    auto refused = broker_behind_by(0);
    refused.error = 41;
    const auto told = check_up_to_date(refused, 1);
    ASSERT_FALSE(told);
    EXPECT_EQ(told.error().code, "NOT_CONTROLLER");
}

TEST(BrokerFacts, NameThePartitionsThatAnEmptyDiskHasLostInSync) {
    const kafka::Metadata metadata{
        .topics = {{.name = "orders",
                    .partitions = {{.index = 0, .replicas = {1, 2}, .isr = {2, 1}},
                                   {.index = 1, .replicas = {1, 2}, .isr = {2}},
                                   {.index = 2, .replicas = {2, 1}, .isr = {2, 1}},
                                   {.index = 3, .replicas = {2, 3}, .isr = {2, 3}}}}}};
    ClusterFacts facts;
    count_lost(metadata, 1, {"orders-2"}, facts);
    EXPECT_TRUE(facts.replicas_known);
    EXPECT_EQ(facts.replicas, 3U);
    EXPECT_EQ(facts.lost_in_sync, 1U) << "orders-1 was not in sync, orders-2 is still there";
    EXPECT_THAT(facts.lost_names, testing::ElementsAre("orders-0"));
}

// From Kafka 4.1 on the ISR is empty once its last member ends, and that one may be elected again.
TEST(BrokerFacts, TakeAnEmptyDiskForTheLastCopyWhileNobodyIsInSync) {
    const kafka::Metadata metadata{
        .topics = {{.name = "orders", .partitions = {{.leader = -1, .replicas = {1, 2}}}}}};
    ClusterFacts facts;
    count_lost(metadata, 1, {}, facts);
    EXPECT_THAT(facts.lost_names, testing::ElementsAre("orders-0"));
}

TEST(BrokerFacts, CountAllLostPartitionsAndNameTheFirstTwenty) {
    kafka::Topic topic{.name = "orders"};
    for (std::int32_t index = 0; index < 25; ++index) {
        topic.partitions.push_back({.index = index, .replicas = {1}, .isr = {1}});
    }
    ClusterFacts facts;
    count_lost({.topics = {topic}}, 1, {}, facts);
    EXPECT_EQ(facts.lost_in_sync, 25U);
    ASSERT_EQ(facts.lost_names.size(), 20U);
    EXPECT_EQ(facts.lost_names.back(), "orders-19");
}

}  // namespace
}  // namespace ballast::agent
