// Leadership handover in rolls and drains, on a simulated KRaft cluster.
#include <random>
#include "tests/unit/base/seed_count.hpp"
#include "tests/unit/operations/handover_cluster.hpp"

namespace ballast::coordinator::test {
namespace {

TEST(Handover, ARollStopsBrokersThatLeadNothing) {
    HandoverCluster cluster(OperationKind::roll);
    cluster.run(100);
    EXPECT_EQ(cluster.operation().state, OperationState::done);
    EXPECT_THAT(cluster.led_at_stop, ::testing::ElementsAre(0, 0, 0));
    EXPECT_LE(cluster.largest_election, 20U);
    EXPECT_EQ(cluster.topic.partitions, cluster.original.partitions);
    EXPECT_TRUE(cluster.operation().handover.reordered.empty());
}

TEST(Handover, RefusedRequestsDoNotHoldUpARoll) {
    HandoverCluster cluster(OperationKind::roll);
    cluster.delay = [] { return -1; };
    cluster.run(60);
    EXPECT_THAT(cluster.led_at_stop, ::testing::ElementsAre(30, 30, 30));
}

TEST(Handover, ADrainLastsUntilItIsResumedOrCancelled) {
    for (const auto event : {OperationEvent::resume, OperationEvent::cancel}) {
        HandoverCluster cluster(OperationKind::drain);
        cluster.run(20);
        cluster.restart_coordinator();
        cluster.run(200);
        EXPECT_EQ(cluster.operation().code, kDrained);
        EXPECT_EQ(cluster.led_by(1), 0);
        EXPECT_THAT(cluster.topic.partitions[1].first, ::testing::ElementsAre(2, 0, 1));
        cluster.steer(event);
        cluster.run(20);
        EXPECT_TRUE(is_over(cluster.operation().state));
        EXPECT_EQ(cluster.topic.partitions, cluster.original.partitions);
    }
}

TEST(Handover, ADrainNamesWhatCannotMoveAndKeepsOtherPeoplesReassignments) {
    HandoverCluster cluster(OperationKind::drain);
    cluster.topic.partitions[4].second = {1};
    cluster.run(20);
    EXPECT_THAT(cluster.operation().message, ::testing::HasSubstr("orders-4"));
    cluster.topic.partitions[1] = {{0, 2}, {0, 2}};
    cluster.steer(OperationEvent::resume);
    cluster.run(100);
    EXPECT_THAT(cluster.topic.partitions[1].first, ::testing::ElementsAre(0, 2));
    EXPECT_TRUE(cluster.operation().handover.reordered.empty());
}

TEST(Handover, OrdersAreRestoredAfterCrashesCancelsAndLostOrLateRequests) {
    for (unsigned seed = 0; seed < seed_count(400); ++seed) {
        std::mt19937 random(seed);
        HandoverCluster cluster(seed % 2 == 0 ? OperationKind::roll : OperationKind::drain);
        cluster.delay = [&] {
            return random() % 4 != 0 ? 0 : static_cast<int>(random() % 40) - 15;
        };
        for (int fault = 0; fault < 6; ++fault) {
            cluster.run(static_cast<int>(random() % 6));
            if (random() % 2 == 0) {
                cluster.restart_coordinator();
            } else {
                cluster.steer(random() % 2 == 0 ? OperationEvent::pause : OperationEvent::resume);
            }
        }
        cluster.steer(OperationEvent::cancel);
        cluster.run(200);
        ASSERT_TRUE(is_over(cluster.operation().state)) << seed;
        ASSERT_TRUE(cluster.has_original_orders()) << seed;
        ASSERT_TRUE(cluster.operation().handover.reordered.empty()) << seed;
    }
}

}  // namespace

}  // namespace ballast::coordinator::test
