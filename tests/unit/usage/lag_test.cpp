// Lag in seconds, stalls, and the metrics made of them.
#include <gmock/gmock.h>
#include "coordinator/usage/group_findings.hpp"
#include "coordinator/usage/lag_metrics.hpp"

namespace ballast::coordinator {
namespace {

using namespace std::chrono_literals;
using testing::HasSubstr;
using testing::Not;

Group reading(std::int64_t committed, std::int64_t end, const std::string& name = "billing") {
    Group group{.name = name, .state = "Stable"};
    group.members.resize(1);
    group.partitions.push_back(
        {.topic = "orders", .committed = committed, .end = end, .member = "m", .start = 0});
    return group;
}

struct TrackedLag : testing::Test {
    LagTracker tracker;
    SteadyTime now;
    LogTail tail = LogTail::unreadable;
    int fetches = 0;
    TailReader read_tail = [this](const GroupPartition&, std::int64_t) {
        ++fetches;
        return tail;
    };

    GroupLag after(std::chrono::seconds time, const Group& group) {
        for (const auto until = now + time - 15s; now < until;) {
            tracker.update({group}, now += 15s, read_tail);
        }
        return tracker.update({group}, now += 15s, read_tail).front();
    }
};

TEST_F(TrackedLag, InSecondsIsACloseLowerBoundOverThreeDays) {
    // One record arrives each second, and the group reads at half that rate.
    for (std::int64_t time = 45; time < 3 * 86'400L; time += 15) {
        const auto lag = after(15s, reading(time / 2, time));
        const auto truth = time - time / 2;
        ASSERT_LE(lag.age.count(), truth);
        ASSERT_GE(lag.age.count(), truth / 2 - 15);
        ASSERT_EQ(lag.stalled, 0s);
        ASSERT_LE(lag.trend.size(), 62U);
    }
}

TEST_F(TrackedLag, DoesNotCountTheTimeInWhichATopicWasQuiet) {
    after(1h, reading(10, 10));
    const auto lag = after(30s, reading(10, 500));
    EXPECT_EQ(lag.age, 15s);
    EXPECT_EQ(lag.stalled, 15s);
    EXPECT_EQ(after(15s, reading(0, 5)).age, 0s) << "the topic was created again";
}

TEST_F(TrackedLag, IsStalledOnlyWithAMemberAndUnreadRecords) {
    auto group = reading(10, 500, "a\nb");
    EXPECT_TRUE(stalled_group_notices({after(4min, group)}).empty());
    group.partitions[0].problem = "no leader";
    EXPECT_FALSE(after(30s, group).records);
    tracker.update({}, now += 15s);
    group.partitions[0].problem.clear();
    const auto notice = stalled_group_notices({after(1min, group)}).at(0);
    EXPECT_THAT(notice.message,
                HasSubstr(R"("a\nb" has unread records, but has been at offset 10)"));
    EXPECT_FALSE(notice.degrades);
    group.partitions[0].member.clear();
    group.state = "PreparingRebalance";
    EXPECT_GT(after(15s, group).stalled, 5min);
    group.members.clear();
    EXPECT_EQ(after(1h, group).stalled, 0s);
    EXPECT_GT(after(15s, group).age, 1h);
    EXPECT_EQ(after(1h, reading(499, 500)).stalled, 0s) << "this may be a transaction marker";
}

TEST_F(TrackedLag, IsStalledBeforeTheFirstCommit) {
    auto group = reading(0, 500);
    group.partitions[0].committed.reset();
    const auto text = lag_metrics({group}, {after(75s, group)});
    EXPECT_THAT(text, HasSubstr(R"(stalled_seconds{consumergroup="billing"} 60)"));
    EXPECT_THAT(text, HasSubstr(R"(uncommitted_partitions{consumergroup="billing"} 1)"));
    EXPECT_THAT(text, Not(HasSubstr("lag_records{")));
    auto rebalancing = group;
    rebalancing.state = "PreparingRebalance";
    rebalancing.partitions.clear();
    EXPECT_EQ(after(15s, rebalancing).stalled, 75s);
    EXPECT_EQ(after(15s, group).stalled, 90s);
    group.partitions[0].start = 500;
    EXPECT_EQ(after(15s, group).stalled, 0s) << "retention has emptied the partition";
}

TEST_F(TrackedLag, TellsTransactionMarkersFromAFewRecords) {
    for (const auto found : {LogTail::markers, LogTail::unreadable}) {
        tail = found;
        const auto lag = after(1h, reading(100, 102 + fetches));
        EXPECT_EQ(lag.stalled + lag.age, 0s);
    }
    tail = LogTail::records;
    EXPECT_LE(after(1min, reading(100, 104)).stalled, 1min) << "the quiet hours do not count";
    EXPECT_GT(after(10min, reading(100, 104)).stalled, 10min);
    EXPECT_EQ(fetches, 3);
    EXPECT_FALSE(has_missed_records({.committed = 100, .start = 102}));
    EXPECT_TRUE(has_missed_records({.committed = 100, .start = 200}));
}

TEST_F(TrackedLag, ShowsAStallBesideAnUnknownLag) {
    auto group = reading(10, 500);
    group.partitions.push_back({.topic = "removed", .problem = "the partition does not exist"});
    EXPECT_THAT(lag_metrics({group}, {after(75s, group)}),
                HasSubstr(R"(stalled_seconds{consumergroup="billing"} 60)"));
}

TEST_F(TrackedLag, MetricsAreBoundedEscapedAndWithoutUnknownValues) {
    std::vector groups{reading(0, 7, "a\"\n"), reading(0, 7, std::string(300, 'x')),
                       reading(0, 7, "unknown")};
    groups.back().partitions[0].problem = "no leader";
    for (int i = 0; i < 40; ++i) {
        groups.push_back(reading(i, 100, "g" + std::to_string(i)));
    }
    const auto text =
        lag_metrics(groups, tracker.update(groups, now), {.topics = 50, .partitions = 2});
    EXPECT_THAT(
        text,
        HasSubstr(
            R"(kafka_consumergroup_lag{consumergroup="g1",partition="0",topic="orders"} 99)"));
    EXPECT_THAT(text, Not(HasSubstr(R"(kafka_consumergroup_lag{consumergroup="g2")")));
    EXPECT_THAT(
        text, HasSubstr(R"(kafka_consumergroup_lag_sum{consumergroup="a\"\n",topic="orders"} 7)"));
    EXPECT_THAT(text, Not(HasSubstr(R"(sum{consumergroup="unknown")")));
    EXPECT_THAT(text, HasSubstr("{level=\"group\"} 1\n"));
    EXPECT_THAT(text, HasSubstr("{level=\"partition\"} 41\n"));
    EXPECT_EQ(text.find("partition_current_offset{"), text.rfind("partition_current_offset{"));
}

}  // namespace

}  // namespace ballast::coordinator
