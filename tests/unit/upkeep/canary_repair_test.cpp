#include "coordinator/upkeep/canary_repair.hpp"

#include <gmock/gmock.h>

#include "common/kafka/canary_topic_name.hpp"
#include "tests/unit/plan/sick_nodes.hpp"

namespace ballast::coordinator::test {
namespace {

using ::testing::ElementsAre;
using ::testing::IsEmpty;
using Moves = std::map<std::int32_t, std::vector<std::int32_t>>;

Moves canary_moves(const ClusterView& view) {
    Moves moves;
    for (const auto& move : plan_canary_repair(view).moves) {
        moves[move.index] = move.replicas.value_or(std::vector<std::int32_t>());
    }
    return moves;
}

const TopicOf kCanaryOfFour{
    kafka::kCanaryTopic,
    2,
    {{{0, 1, 2}, {0, 1, 2}}, {{1, 2, 3}, {1, 2}}, {{2, 3, 0}, {2, 0}}, {{3, 0, 1}, {0, 1}}}};

TEST(CanaryRepair, ReplacesTheReplicasOfARemovedBroker) {
    const auto view = cluster_of(3, 3, {kCanaryOfFour, {"orders", 1, {{{0, 3}, {0}}}}});
    EXPECT_EQ(canary_moves(view), (Moves{{1, {1, 2, 0}}, {2, {2, 0, 1}}, {3, {0, 1, 2}}}));
    EXPECT_FALSE(plan_canary_repair(view).min_isr);
    EXPECT_THAT(plan_canary_repair(view).leaderless, IsEmpty());
}

TEST(CanaryRepair, LeavesABrokerThatIsOnlyDownOrNotYetKnown) {
    auto down = cluster_of(4, 3, {kCanaryOfFour});
    take_down(down, "kafka-3");
    EXPECT_THAT(canary_moves(down), IsEmpty());
    auto joining = cluster_of(3, 3, {kCanaryOfFour});
    joining.kafka.brokers.push_back({.id = 3, .host = "127.0.0.1", .port = 9092, .rack = ""});
    EXPECT_THAT(canary_moves(joining), IsEmpty());
    auto stale = cluster_of(3, 3, {kCanaryOfFour});
    stale.now += std::chrono::hours{1};
    EXPECT_THAT(canary_moves(stale), IsEmpty());
}

TEST(CanaryRepair, NamesNoMemberThatIsDownAndKeepsTheReplicationFactor) {
    auto view = cluster_of(3, 3, {kCanaryOfFour});
    take_down(view, "kafka-0");
    EXPECT_THAT(canary_moves(view), IsEmpty());
    auto larger = cluster_of(4, 3, {{kafka::kCanaryTopic, 2, {{{4, 0, 1}, {1}}}}});
    take_down(larger, "kafka-0");
    EXPECT_EQ(canary_moves(larger), (Moves{{0, {1, 2, 3}}}));
    EXPECT_FALSE(plan_canary_repair(larger).min_isr);
}

TEST(CanaryRepair, LowersTheMinimumIsrIfTooFewBrokersRemain) {
    const auto two = cluster_of(2, 3, {{kafka::kCanaryTopic, 2, {{{2, 0, 1}, {0, 1}}}}});
    EXPECT_EQ(canary_moves(two), (Moves{{0, {0, 1}}}));
    EXPECT_EQ(plan_canary_repair(two).min_isr, 1U);
    const auto one = cluster_of(1, 3, {{kafka::kCanaryTopic, 2, {{{2, 0, 1}, {0}}}}});
    EXPECT_EQ(canary_moves(one), (Moves{{0, {0}}}));
    EXPECT_EQ(plan_canary_repair(one).min_isr, 1U);
    const auto four =
        cluster_of(4, 3, {{kafka::kCanaryTopic, 2, {{{0, 1, 2, 3, 4}, {0, 1, 2, 3}}}}});
    EXPECT_EQ(canary_moves(four), (Moves{{0, {0, 1, 2, 3}}}));
    EXPECT_FALSE(plan_canary_repair(four).min_isr) << "it is never raised";
}

TEST(CanaryRepair, ElectsALeaderIfNoReplicaRemainsAndResumesAfterACrash) {
    const auto lost = cluster_of(3, 3, {{kafka::kCanaryTopic, 2, {{{3, 4, 5}, {}}}}});
    const auto begun = cluster_of(
        3, 3, {{kafka::kCanaryTopic, 2, {{{0, 1, 2, 3, 4, 5}, {}}}, {0, 1, 2}, {3, 4, 5}}});
    for (const auto& view : {lost, begun}) {
        EXPECT_EQ(canary_moves(view), (Moves{{0, {0, 1, 2}}}));
        EXPECT_THAT(plan_canary_repair(view).leaderless, ElementsAre(0));
        EXPECT_FALSE(plan_canary_repair(view).min_isr);
    }
}

}  // namespace
}  // namespace ballast::coordinator::test
