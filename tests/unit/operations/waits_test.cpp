// An operation waits for facts, and says what it has waited for.
#include <gmock/gmock.h>

#include "coordinator/operations/claims.hpp"
#include "coordinator/operations/leaders/leaders_return.hpp"
#include "coordinator/operations/wait_times.hpp"
#include "tests/unit/operations/handover_cluster.hpp"
#include "tests/unit/operations/moving_cluster.hpp"
#include "tests/unit/operations/orders_of.hpp"

namespace ballast::coordinator::test::moving {
namespace {

using namespace std::chrono_literals;

TEST_F(MovingReplicas, ATinyPlanNeedsNoThrottle) {
    begin(0, 0);
    tick();
    EXPECT_THAT(orders_of<MoveOrder>(step.orders), ::testing::IsEmpty()) << "it may have grown";
    measure(1000);
    while (book.worker() != nullptr) {
        tick();
        ASSERT_THAT(cluster.limits, ::testing::IsEmpty());
    }
    EXPECT_THAT(cluster.replicas(), ::testing::Each(kAfter));
}

TEST_F(MovingReplicas, APlanThatOnlySeemsTinyIsThrottled) {
    // The throttle, and the size that the brokers measure, which is negative if they are silent.
    for (const auto& [limit, bytes] :
         {std::pair<std::int64_t, std::int64_t>{0, kMebi}, {0, -1}, {50'000, 1000}}) {
        cluster = {};
        runtime = {};
        begin(limit, 10);
        tick();
        measure(bytes);
        ASSERT_TRUE(run());
        EXPECT_FALSE(cluster.moved_without_limit) << limit << " " << bytes;
        expect_no_limit();
    }
}

TEST_F(MovingReplicas, ATinyPlanThatGrowsGetsAThrottle) {
    cluster.copy_takes = 10;
    begin(0, 10);
    tick();
    measure(1000);
    tick();
    measure(kMebi);
    tick();
    EXPECT_EQ(cluster.limits.size(), 4U);
    ASSERT_TRUE(run());
    expect_no_limit();
}

TEST_F(MovingReplicas, AConfirmedThrottleDoesNotDelayItsRemoval) {
    cluster.partitions.resize(20);
    cluster.copy_takes = 1;
    begin();
    while (cluster.replicas().back() != kAfter) {
        tick();
    }
    runtime.moving.throttle.ordered = cluster.now;
    tick();
    EXPECT_THAT(cluster.limits, ::testing::IsEmpty());
}

TEST(Canaries, PassOnlyWithARecordFromAfterTheElection) {
    auto view = quorum_of(3, 3, {});
    LeaderState leaders{.elected = view.now - 400ms, .served = view.now - 300ms};
    for (auto& node : view.nodes) {
        node.heard = view.now;
        node.clients_wait = 10ms;
    }
    EXPECT_TRUE(have_canaries_passed(leaders, view));
    view.nodes[1].clients_wait = 150ms;
    EXPECT_FALSE(have_canaries_passed(leaders, view));
    view.nodes[1].clients_wait.reset();
    EXPECT_FALSE(have_canaries_passed(leaders, view));
    view.nodes[1].clients_wait = 10ms;
    leaders.elected = view.now - 100ms;
    EXPECT_FALSE(have_canaries_passed(leaders, view)) << "nobody has seen these leaders serve";
}

TEST(Canaries, AStallAfterTheLastReturnDelaysTheStopButNotTheHandover) {
    HandoverCluster cluster(OperationKind::roll);
    const auto has_turn = [](const OperationNode& node) { return node.turn != Turn::waiting; };
    for (int second = 0;
         second < 60 && std::ranges::count_if(cluster.operation().nodes, has_turn) < 2; ++second) {
        cluster.run(1);
    }
    ASSERT_TRUE(cluster.runtime.restarts.awaits_canaries);
    cluster.clients_wait = 3s;
    cluster.run(60);
    EXPECT_EQ(cluster.led_at_stop.size(), 1U);
    EXPECT_EQ(cluster.step.waits.back().code, "CLIENTS_WAIT");
    cluster.clients_wait = 10ms;
    cluster.run(60);
    EXPECT_THAT(cluster.led_at_stop, ::testing::ElementsAre(0, 0, 0));
}

TEST(Claims, OnlyTheSuccessorOfTheLastCoordinatorClaimsInAdvance) {
    auto view = cluster_of(3, 1, {});
    for (auto& node : view.nodes) {
        node.epoch = 4;
    }
    EXPECT_TRUE(is_next_in_charge(view, 4));
    EXPECT_FALSE(is_next_in_charge(view, 3)) << "another one has taken over since";
    view.nodes[0].heard.reset();
    EXPECT_FALSE(is_next_in_charge(view, 4)) << "that agent may obey another one";
}

TEST(WaitTimes, SplitsTheTimeByReason) {
    const SteadyTime began;
    WaitTimes times(began);
    const Step starting{.waits = {{.code = "STARTING"}}};
    times.note_step(starting, began + 100ms);
    times.note_answers(began + 300ms);
    times.note_step(starting, began + 4300ms);
    times.note_step({}, began + 4700ms);
    EXPECT_EQ(times.summary(),
              "STARTING 4.20 s, NOTICING 0.25 s, REQUESTS 0.20 s, NEXT_STEP 0.05 s");
}

}  // namespace
}  // namespace ballast::coordinator::test::moving
