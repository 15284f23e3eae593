// Replicas on their way, in a cluster that obeys: a few at a time, never without a limit, and no
// limit is left behind, whoever dies on the way.
#include "coordinator/operations/moves/moving_replicas.hpp"

#include <gmock/gmock.h>
#include <json/value.h>

#include "common/base/json.hpp"
#include "common/base/units.hpp"
#include "coordinator/operations/moves/move_survey.hpp"
#include "coordinator/plan/health/verdict.hpp"
#include "coordinator/plan/stops/evictions.hpp"
#include "tests/unit/operations/moving_cluster.hpp"
#include "tests/unit/operations/orders_of.hpp"

namespace ballast::coordinator::test {
namespace {

using ::testing::Each;
using ::testing::IsEmpty;
using ::testing::Pair;
using namespace moving;

TEST_F(MovingReplicas, ComeAFewAtATimeAndNeverWithoutALimit) {
    begin();
    ASSERT_TRUE(run());
    EXPECT_EQ(book.all().back().state, OperationState::done);
    EXPECT_THAT(cluster.replicas(), Each(kAfter));
    EXPECT_LE(cluster.most_at_once, 20U);
    EXPECT_FALSE(cluster.moved_without_limit);
    expect_no_limit();
}

TEST_F(MovingReplicas, ComeInAWindowThatFollowsTheCanaryIfTheyAreSmall) {
    const auto most_at_once = [&](std::int64_t bytes, int wait) {
        cluster = {};
        book = OperationBook();
        runtime = {};
        cluster.partitions.resize(700);
        cluster.clients_wait = std::chrono::milliseconds{wait};
        begin(0, bytes);
        EXPECT_TRUE(run(400));
        EXPECT_THAT(cluster.replicas(), Each(kAfter));
        EXPECT_FALSE(cluster.moved_without_limit);
        return cluster.most_at_once;
    };
    EXPECT_GT(most_at_once(1000, 20), 200U);
    EXPECT_LE(most_at_once(1000, 900), 50U);
    EXPECT_EQ(most_at_once(0, 20), 20U) << "their sizes are unknown";
}

TEST_F(MovingReplicas, LoseNoOldReplicaWhileSmallOnesAreCreated) {
    begin(0, 1000);
    while (!cluster.partitions.back().is_running()) {
        tick();
    }
    cluster.partitions.back().left = 1000;
    const auto has_both = [&] { return cluster.partitions.front().replicas.size() == 4; };
    for (int second = 0; second < 7; ++second) {
        tick();
        EXPECT_TRUE(has_both());
    }
    for (int second = 0; second < 5; ++second) {
        tick();
    }
    EXPECT_FALSE(has_both()) << "one that hangs holds up the others only for a while";
}

TEST_F(MovingReplicas, BeginWithTheLargestAndLimitWhatALeaderSends) {
    cluster.partitions.resize(90);
    begin();
    auto moves = *book.worker()->moves.all;
    for (auto& move : moves) {
        move.bytes += move.partition;
        move.to = {move.partition % 3 + 1};
        cluster.partitions[static_cast<std::size_t>(move.partition)].replicas = move.from = {0};
        cluster.partitions[static_cast<std::size_t>(move.partition)].isr = {0};
    }
    book.worker()->moves.all = std::make_shared<const std::vector<PartitionMove>>(moves);
    cluster.copy_takes = 100;
    EXPECT_FALSE(run(10));
    EXPECT_EQ(cluster.most_at_once, 40U);
    EXPECT_TRUE(cluster.partitions[50].is_running());
    EXPECT_FALSE(cluster.partitions[49].is_running());
}

TEST_F(MovingReplicas, KeepASlowControllerBusyForOnlyASecondAtATime) {
    cluster.partitions.resize(300);
    cluster.request_cost = std::chrono::milliseconds{125};
    begin(0, 1000);
    EXPECT_FALSE(run(4));
    for (int steps = 0; book.worker() != nullptr && steps < 200; ++steps) {
        tick();
        for (const auto& order : orders_of<MoveOrder>(step.orders)) {
            ASSERT_LE(order.moves.size(), 8U);
        }
    }
    EXPECT_THAT(cluster.replicas(), Each(kAfter));
}

TEST_F(MovingReplicas, LoseNoReplicaByAnOldSnapshot) {
    begin();
    cluster.snapshot_age = std::chrono::seconds{10};
    EXPECT_FALSE(run(20));
    EXPECT_EQ(cluster.partitions.front().replicas, (Ids{0, 1, 2, 3}));
    cluster.snapshot_age = {};
    EXPECT_TRUE(run());
}

TEST_F(MovingReplicas, KeepTheirThrottlesIfAPauseSeesASnapshotFromBeforeTheyBegan) {
    begin();
    while (cluster.most_at_once == 0) {
        tick();
    }
    cluster.partitions = std::vector<MovingCluster::Partition>(kPartitions);
    ASSERT_TRUE(book.steer("rebalance-1", OperationEvent::pause, "a test", {}));
    for (int second = 0; second < 10; ++second) {
        ++cluster.snapshot_age;
        tick();
    }
    EXPECT_EQ(book.worker()->state, OperationState::pausing);
    EXPECT_EQ(cluster.limits.size(), 4U);
}

TEST_F(MovingReplicas, FollowTheirTopicOnlyWhileItMoves) {
    begin();
    tick();
    EXPECT_THAT(step.followed, ::testing::Optional(IsEmpty())) << "the throttles come first";
    while (cluster.replicas() != std::vector(kPartitions, kAfter)) {
        tick();
        ASSERT_THAT(step.followed, ::testing::Optional(::testing::ElementsAre("t")));
    }
    tick();
    EXPECT_THAT(step.followed, ::testing::Optional(IsEmpty()));
}

TEST_F(MovingReplicas, TellHowFarAndHowFastTheyAre) {
    begin();
    for (int i = 0; i < 7; ++i) {
        tick();
    }
    EXPECT_EQ(step.moved.partitions_done, 20U);
    EXPECT_EQ(step.moved.bytes.all, 2'000'000 * kPartitions);
    EXPECT_EQ(step.moved.bytes.done, 40'000'000);
    EXPECT_GT(step.moved.rate, 2'000'000);
    EXPECT_LT(step.moved.rate, 40'000'000);
    ASSERT_THAT(step.moved.brokers, ::testing::SizeIs(1));
    EXPECT_EQ(step.moved.brokers.at(3).done, 40'000'000);
    runtime.moving.copied[3] = 5000;
    tick();
    EXPECT_EQ(step.moved.brokers.at(3).done, 80'005'000) << "with what is on its way";
}

TEST_F(MovingReplicas, HaveTheLimitThatWasAskedFor) {
    begin(5'000'000);
    for (int i = 0; i < 6; ++i) {
        tick();
    }
    EXPECT_THAT(cluster.limits, Each(Pair(::testing::_, 5'000'000)));
    EXPECT_EQ(cluster.limits.size(), 4U);
    EXPECT_TRUE(cluster.takers.starts_with("0:3,1:3")) << "those that come";
    EXPECT_TRUE(cluster.senders.starts_with("0:0,0:1,0:2,")) << "those that are there";
}

TEST_F(MovingReplicas, AreNeverSlowerThanClientsWrite) {
    begin();
    tick_while_clients_write(9);
    EXPECT_EQ(runtime.moving.inbound, 3 * kPartitions * kMebi) << "one leader, three that follow";
    EXPECT_GT(cluster.limits.at(0), runtime.moving.inbound);
}

// Otherwise the throttle grows without bound, and halving it has no effect when clients slow down.
TEST_F(MovingReplicas, RaiseTheAutomaticThrottleOnlyWhileTheCopiesUseIt) {
    const auto throttle_after_20_seconds = [&](std::int64_t partition_bytes) {
        cluster = {};
        book = OperationBook();
        runtime = {};
        cluster.copy_takes = 8;
        begin(0, partition_bytes);
        for (int second = 0; second < 20; ++second) {
            tick();
        }
        return cluster.limits.at(3);
    };
    EXPECT_EQ(throttle_after_20_seconds(kMebi), 32 * kMebi);
    EXPECT_GT(throttle_after_20_seconds(100 * kMebi), 32 * kMebi);
    EXPECT_EQ(cluster.limits.at(1), 32 * kMebi) << "it neither sends nor receives";
    EXPECT_GT(throttle_after_20_seconds(0), 32 * kMebi) << "the sizes are unknown";
}

TEST_F(MovingReplicas, TellOfALimitAtWhichTheyNeverArrive) {
    begin(5 * kMebi);
    tick_while_clients_write(5);
    EXPECT_THAT(codes(step.waits), ::testing::Contains("THROTTLE_TOO_LOW"));
    EXPECT_EQ(cluster.limits.at(0), 5 * kMebi);
}

TEST_F(MovingReplicas, SurviveTheirCoordinatorAtAnyMoment) {
    for (int moment = 1; moment < 25; ++moment) {
        cluster = {};
        book = OperationBook();
        runtime = {};
        begin();
        for (int i = 0; i < moment && book.worker() != nullptr; ++i) {
            tick();
        }
        crash();
        ASSERT_TRUE(run()) << moment;
        EXPECT_THAT(cluster.replicas(), Each(kAfter)) << moment;
        EXPECT_FALSE(cluster.moved_without_limit) << moment;
        expect_no_limit();
    }
}

// A ConfigMap has 1 MiB.
TEST_F(MovingReplicas, FitIntoARowOfTheJournal) {
    std::vector<PartitionMove> moves;
    for (int i = 0; i < static_cast<int>(kMostMoves); ++i) {
        moves.push_back({.topic = "a-topic-of-a-usual-name-" + std::to_string(i / 10),
                         .partition = i % 10,
                         .from = {1001, 1002, 1003},
                         .to = {1004, 1002, 1003},
                         .bytes = 1'000'000'000'000});
    }
    const Moves all{.all = std::make_shared<const std::vector<PartitionMove>>(moves),
                    .limited_brokers = {7, 8}};
    const auto text = to_json(to_json_value(all));
    EXPECT_LT(text.size(), 800U << 10U);
    const auto read = read_moves(to_json_value(all));
    ASSERT_TRUE(read) << read.error().message;
    EXPECT_EQ(read->all->size(), moves.size());
    EXPECT_EQ(read->limited_brokers, all.limited_brokers);
    auto damaged = to_json_value(all);
    damaged["topics"]["a-topic-of-a-usual-name-0"][0] = "3 1,x 2 5";
    EXPECT_FALSE(read_moves(damaged));
}

TEST_F(MovingReplicas, GoBackWhenCancelled) {
    for (const int moment : {2, 5, 8}) {
        cluster = {};
        book = OperationBook();
        runtime = {};
        begin();
        for (int i = 0; i < moment; ++i) {
            tick();
        }
        ASSERT_TRUE(book.steer("rebalance-1", OperationEvent::cancel, "a test", {}));
        if (moment == 8) {
            crash();
        }
        ASSERT_TRUE(run()) << moment;
        EXPECT_EQ(book.all().back().state, OperationState::cancelled);
        EXPECT_THAT(cluster.replicas(), Each(kBefore)) << moment;
        expect_no_limit();
    }
}

TEST_F(MovingReplicas, RestWhilePaused) {
    begin();
    for (int i = 0; i < 6; ++i) {
        tick();
    }
    ASSERT_TRUE(book.steer("rebalance-1", OperationEvent::pause, "a test", {}));
    for (int i = 0; i < 10; ++i) {
        tick();
    }
    EXPECT_EQ(book.worker()->state, OperationState::paused);
    const auto moved = std::ranges::count(cluster.replicas(), kAfter);
    EXPECT_GT(moved, 0);
    EXPECT_LT(moved, kPartitions);
    expect_no_limit();
    ASSERT_TRUE(book.steer("rebalance-1", OperationEvent::cancel, "a test", {}));
    ASSERT_TRUE(run());
    EXPECT_THAT(cluster.replicas(), Each(kBefore)) << "also from here";
}

TEST_F(MovingReplicas, WaitForABrokerThatTakesThem) {
    begin();
    cluster.down = "kafka-3";
    for (int i = 0; i < 10; ++i) {
        tick();
    }
    EXPECT_THAT(cluster.replicas(), Each(kBefore));
    EXPECT_EQ(book.worker()->state, OperationState::running);
    EXPECT_THAT(planned_restarts(book.worker()).nodes, IsEmpty()) << "health tells of it";
    cluster.down.clear();
    ASSERT_TRUE(run());
    EXPECT_THAT(cluster.replicas(), Each(kAfter));
}

// One that lost its replicas is down when the operation ends.
TEST_F(MovingReplicas, LeaveNoLimitWithABrokerThatWasAway) {
    begin();
    for (int i = 0; i < 8; ++i) {
        tick();
    }
    cluster.down = "kafka-2";
    ASSERT_TRUE(run());
    EXPECT_EQ(cluster.limits.size(), 1U);
    EXPECT_EQ(book.all().back().moves.limited_brokers, Ids{2}) << "the ledger knows it";
    crash();
    tick();
    EXPECT_EQ(cluster.limits.size(), 1U);
    cluster.down.clear();
    tick();
    expect_no_limit();
}

TEST_F(MovingReplicas, NeverLackAnInSyncReplicaThatCounts) {
    for (const auto quorum : {sim::Quorum::kraft, sim::Quorum::zookeeper}) {
        cluster = {};
        cluster.quorum = quorum;
        book = OperationBook();
        runtime = {};
        begin();
        for (int second = 0; book.worker() != nullptr && second < 100; ++second) {
            tick();
            for (const auto& one : cluster.partitions) {
                ASSERT_GE(one.isr.size() - one.removing.size(), 3U) << second;
            }
        }
        EXPECT_THAT(cluster.replicas(), Each(kAfter));
    }
    EXPECT_THAT(planned_factors(book.all().back().moves), ::testing::ElementsAre(Pair("t", 3)));
}

TEST_F(MovingReplicas, LeaveABrokerThatIsDownAlsoWithZooKeeper) {
    cluster.quorum = sim::Quorum::zookeeper;
    cluster.down = "kafka-2";
    for (auto& one : cluster.partitions) {
        one.isr.erase(2);
    }
    begin();
    ASSERT_TRUE(run());
    EXPECT_THAT(cluster.replicas(), Each(kAfter));
}

TEST_F(MovingReplicas, KeepTheOldOnesWhileAnotherIsBehind) {
    cluster.partitions[0].isr.erase(1);
    begin();
    EXPECT_FALSE(run(40));
    EXPECT_EQ(cluster.partitions[0].replicas, (Ids{0, 1, 2, 3}));
    cluster.partitions[0].isr.insert(1);
    ASSERT_TRUE(run());
    EXPECT_THAT(cluster.replicas(), Each(kAfter));
}

TEST_F(MovingReplicas, AreNamedWithTheRepairIfACancelMustKeepBothSets) {
    cluster.partitions[0].isr.erase(1);
    begin();
    EXPECT_FALSE(run(40));
    ASSERT_TRUE(book.steer("rebalance-1", OperationEvent::cancel, "a test", {}));
    ASSERT_TRUE(run(1000));
    EXPECT_THAT(
        to_json(to_json_value(book.all().back())),
        ::testing::ContainsRegex("replicas remain for t-0\\..*--topic t --replication-factor 3"));
}

TEST_F(MovingReplicas, KeepTwoReassignmentsAfterOneRefusal) {
    cluster.cordoned = 2;
    begin();
    while (runtime.moving.problem.empty()) {
        tick();
    }
    cluster.cordoned = -1;
    cluster.down = "kafka-3";
    EXPECT_FALSE(run(20));
    EXPECT_FALSE(runtime.moving.replaces_at_once);
}

TEST_F(MovingReplicas, LeaveACordonedBrokerInOneReassignment) {
    cluster.cordoned = 2;
    begin();
    ASSERT_TRUE(run());
    EXPECT_THAT(cluster.replicas(), Each(kAfter));
    EXPECT_TRUE(runtime.moving.replaces_at_once);
}

TEST(AMoveToOtherBrokers, IsHealthyAndLetsABrokerBeEvicted) {
    const auto view = cluster_of(6, 3,
                                 {{"all", 2, {{{0, 1, 2, 3, 4, 5}, {0, 1, 2}}}, {3, 4, 5}},
                                  {"scratch", 1, {{{0, 3}, {0}}}, {3}}});
    for (const auto& finding : judge(view).findings) {
        EXPECT_EQ(finding.severity, Severity::info) << finding.message;
    }
    EXPECT_EQ(eviction_budget(view, Role::kafka), 1);
}

TEST_F(MovingReplicas, RespectWhatOthersMove) {
    const Ids others{3, 2, 1};
    cluster.partitions[7].replicas = others;
    cluster.partitions[7].isr = {1, 2, 3};
    begin();
    ASSERT_TRUE(run());
    EXPECT_EQ(cluster.partitions[7].replicas, others);
    EXPECT_EQ(std::ranges::count(cluster.replicas(), kAfter), kPartitions - 1);
    EXPECT_EQ(book.all().back().code, "INCOMPLETE");
}

TEST_F(MovingReplicas, CountNothingAsMovedWhoseTopicWasDeleted) {
    begin();
    while (cluster.most_at_once == 0) {
        tick();
    }
    cluster.partitions.clear();
    ASSERT_TRUE(run());
    EXPECT_EQ(step.moved.partitions_done, 0U);
    EXPECT_EQ(step.moved.bytes.done, 0);
    crash();
    const auto& ended = book.all().back();
    EXPECT_EQ(ended.state, OperationState::done);
    EXPECT_EQ(ended.code, "") << "nothing is left to do";
    EXPECT_EQ(ended.message, "skipped 60 partitions whose topic was deleted during the operation");
    EXPECT_EQ(ended.moves.count(), 0U);
    EXPECT_THAT(cluster.limits, IsEmpty());
}

TEST_F(MovingReplicas, DoNotEndByTheLastReplicasOfADeletedTopic) {
    begin();
    while (cluster.most_at_once == 0) {
        tick();
    }
    for (auto& one : cluster.partitions) {
        one = {};
        one.replicas = kAfter;
        one.isr = {0, 1};
    }
    EXPECT_FALSE(run(3));
    EXPECT_EQ(step.moved.bytes.done, 0);
    cluster.partitions.clear();
    ASSERT_TRUE(run());
    EXPECT_EQ(book.all().back().moves.count(), 0U);
}

TEST_F(MovingReplicas, CountOnlyWhatTheyHaveMovedThemselves) {
    cluster.partitions[7].replicas = {3, 2, 1};
    cluster.partitions[7].isr = {1, 2, 3};
    begin();
    cluster.partitions.resize(50);
    ASSERT_TRUE(run());
    const auto& ended = book.all().back();
    EXPECT_EQ(ended.code, "INCOMPLETE");
    EXPECT_EQ(ended.message,
              "skipped 1 partition that someone else reassigned and 10 partitions whose topic was "
              "deleted during the operation");
    EXPECT_EQ(ended.moves.count(), 49U);
    EXPECT_EQ(step.moved.partitions_done, 49U);
    EXPECT_EQ(step.moved.bytes.done, 49 * 2'000'000);
    EXPECT_EQ(step.moved.bytes.all, 49 * 2'000'000);
}

}  // namespace
}  // namespace ballast::coordinator::test
