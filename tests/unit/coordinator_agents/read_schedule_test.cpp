#include "coordinator/agents/read_schedule.hpp"

#include <gtest/gtest.h>

#include "tests/unit/plan/clusters.hpp"

namespace ballast::coordinator::test {
namespace {

using namespace std::chrono_literals;

class Schedule : public ::testing::Test {
  protected:
    ReadSchedule schedule{1s};
    ClusterView view = cluster_of(3, 1, {{"orders", 2, {{{0, 1, 2}, {0, 1, 2}}}}});
    SteadyTime now = view.now;

    // Returns how many snapshots it has taken.
    int run_for(std::chrono::seconds time, std::chrono::milliseconds cost = 10ms) {
        int snapshots = 0;
        for (const auto end = now + time; schedule.next().at < end; ++snapshots) {
            const auto began = std::max(now, schedule.next().at);
            now = began + cost;
            schedule.note_snapshot(view, cost, began, now);
        }
        return snapshots;
    }
};

TEST_F(Schedule, RestsWhileAHealthyClusterDoesNotChange) {
    EXPECT_EQ(run_for(10s), 10);
    run_for(5s);
    EXPECT_TRUE(schedule.is_at_rest());
    EXPECT_EQ(run_for(61s), 15);
    view = cluster_of(3, 1, {{"orders", 2, {{{0, 1, 2}, {1, 0, 2}}}}});
    run_for(4s);
    EXPECT_FALSE(schedule.is_at_rest()) << "a leader has moved";
}

TEST_F(Schedule, DoesNotRestWhileEvictionsRelyOnIt) {
    schedule.never_rest();
    EXPECT_EQ(run_for(60s), 60);
}

TEST_F(Schedule, DoesNotRestOnASickCluster) {
    const auto healthy = view;
    const std::vector<std::function<void()>> faults{
        [&] { view = cluster_of(3, 1, {{"orders", 2, {{{0, 1, 2}, {0, 1}}}}}); },
        [&] { view.nodes[1].silence = "timed out"; }, [&] { view.nodes[1].state = "FROZEN"; },
        [&] { view.kafka.failure = "timed out"; }, [&] { view.kafka.quorum.voters = {{}}; }};
    for (const auto& fault : faults) {
        view = healthy;
        fault();
        EXPECT_GE(run_for(60s), 59);
    }
}

TEST_F(Schedule, DoesNotLetTheMinIsrOfManyTopicsGetOlder) {
    view = cluster_of(3, 1, std::vector<TopicOf>(5000, {"topic", 2, {}}));
    EXPECT_EQ(run_for(60s), 60);
}

TEST_F(Schedule, EndsItsRestAtOnce) {
    run_for(30s);
    schedule.note_change(now + 2s);
    EXPECT_LE(schedule.next().at, now + 1s);
    run_for(30s);
    schedule.want_snapshot(now + 200ms);
    EXPECT_LE(schedule.next().at, now + 200ms);
}

TEST_F(Schedule, ReadsOnlyTopicsBeforeAnExpensiveSnapshotIsDue) {
    run_for(1s, 1200ms);
    schedule.want_snapshot(now);
    EXPECT_GE(schedule.next().at, now + 10s);
    schedule.want_topics(now);
    EXPECT_EQ(schedule.next().at, now);
    EXPECT_FALSE(schedule.next().is_snapshot);
    schedule.note_topics(now, now + 6s);
    schedule.want_topics(now + 6s);
    EXPECT_TRUE(schedule.next().is_snapshot) << "a move does not put the snapshot off";
}

TEST(SnapshotPeriod, KeepsTheCostBelowATenth) {
    EXPECT_EQ(snapshot_period(5ms, 1000ms), 1000ms);
    EXPECT_EQ(snapshot_period(100ms, 1000ms), 1000ms);
    EXPECT_EQ(snapshot_period(450ms, 1000ms), 4500ms);
}

}  // namespace
}  // namespace ballast::coordinator::test
