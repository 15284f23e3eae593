// Groups that crash, leave partitions unread, or lose records, over simulated time.
#include <gmock/gmock.h>

#include "coordinator/admin/groups/end_offsets.hpp"
#include "coordinator/usage/group_findings.hpp"
#include "coordinator/usage/loss_watch.hpp"

namespace ballast::coordinator {
namespace {

using namespace std::chrono_literals;
using testing::AllOf;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::SizeIs;

Group group_at(std::int64_t start, std::int64_t committed, std::int64_t end,
               const std::string& member = "m") {
    Group group{.name = "mailer", .state = member.empty() ? "Empty" : "Stable"};
    group.members.resize(member.empty() ? 0 : 1, {.id = member});
    group.partitions.push_back(
        {.topic = "mail", .committed = committed, .end = end, .member = member, .start = start});
    return group;
}

struct GroupIncidents : testing::Test {
    LagTracker tracker;
    LossWatch losses;
    SteadyTime now = SteadyTime{} + 1h;
    std::int64_t rebalances = 0;
    std::vector<std::string> events;

    std::vector<GroupLag> read(const std::vector<Group>& groups, bool is_out_of_range = false) {
        now += 15s;
        losses.update(
            groups,
            {.now = now, .out_of_range = is_out_of_range ? std::optional(now) : std::nullopt});
        std::ranges::move(losses.take_events(), std::back_inserter(events));
        return tracker.update(groups, now, {}, {{"mailer", {"mailer", "it left", rebalances}}});
    }
    std::string finding() const {
        const auto notices = losses.notices(now);
        return notices.empty() ? "" : notices.front().code + " " + notices.front().message;
    }
};

TEST_F(GroupIncidents, ACrashLoopIsAStallAlthoughNoMemberIsEverSeen) {
    for (const int period : {1, 20}) {  // the latter is Kubernetes' longest back-off
        tracker = {};
        std::vector<GroupLag> lags;
        for (int i = 0; i < 45; ++i) {
            rebalances += i % period == 0 ? 2 : 0;
            lags = read({group_at(0, 10, 511, "")});
        }
        const auto notice = stalled_group_notices(lags).at(0);
        EXPECT_THAT(notice.message,
                    AllOf(HasSubstr("offset 10 in mail-0"), HasSubstr("(it left)")));
        EXPECT_THAT(notice.next_step, HasSubstr("group describe mailer"));
        EXPECT_THAT(notice.next_step, ::testing::Not(HasSubstr("reset")));
        EXPECT_EQ(read({group_at(0, 11, 511, "")}).at(0).stalled, 0s);
    }
}

TEST_F(GroupIncidents, NeitherAShutdownNorAPeriodicJobIsAStall) {
    for (int i = 0; i < 100; ++i) {
        rebalances += i < 4 ? 1 : 0;
        ASSERT_LT(read({group_at(0, 10, 511, "")}).at(0).stalled, 1min);
    }
    for (int i = 0; i < 100; ++i) {
        ++rebalances;
        auto job = group_at(0, 10, 511, "");  // It does not read this topic any more.
        job.partitions.push_back({.topic = "new", .committed = i, .end = 900, .start = 0});
        ASSERT_LT(read({job}).at(0).stalled, 1min);
    }
}

TEST_F(GroupIncidents, EveryStalledGroupCanBeFound) {
    std::vector<Group> groups(30, group_at(0, 10, 511));
    for (std::size_t i = 0; i < groups.size(); ++i) {
        groups[i].name = std::to_string(100 + i);
    }
    for (int i = 0; i < 22; ++i) {
        read(groups);
    }
    const auto notices = stalled_group_notices(read(groups));
    ASSERT_THAT(notices, SizeIs(kMostGroupFindings));
    EXPECT_THAT(notices.back().message, HasSubstr("10 more groups are stalled"));
}

TEST_F(GroupIncidents, APartitionWithoutAMemberIsListedAndReported) {
    kafka::Metadata metadata;
    metadata.topics.push_back({.name = "mail", .partitions = {{}, {}, {}}});
    std::vector groups{group_at(0, 5, 5, ""), group_at(0, 5, 5)};
    groups[0].name = "job";
    groups[1].partitions[0].partition = 1;
    auto few = groups;
    add_other_partitions(metadata, few, 2);
    EXPECT_THAT(few[0].partitions, SizeIs(1)) << "groups with members come first";
    add_other_partitions(metadata, groups);
    for (auto& group : groups) {
        ASSERT_THAT(group.partitions, SizeIs(3));
        EXPECT_EQ(group.partitions[2].partition, 2);
        group.partitions[2].end = 777;
        EXPECT_TRUE(lag_of(group).more);
    }
    groups[1].partitions[0].end = 500;
    EXPECT_THAT(unassigned_partition_notices(read(groups)), IsEmpty());
    for (int i = 0; i < 40; ++i) {
        read(groups);
    }
    const auto lags = read(groups);
    const auto notices = unassigned_partition_notices(lags);
    ASSERT_THAT(notices, SizeIs(1));
    EXPECT_THAT(notices[0].partitions, ElementsAre("mail-0", "mail-2"));
    EXPECT_THAT(notices[0].next_step, HasSubstr("--topic mail:0,2 --to-earliest"));
    EXPECT_EQ(lags[0].uncommitted_partitions, 1);
    EXPECT_EQ(lags[0].age, 0s) << "it may choose its partitions itself";
    EXPECT_EQ(lags[1].stalled, 0s);
}

TEST_F(GroupIncidents, AStoppedGroupLosesEachRecordOnce) {
    read({group_at(0, 100, 1000, "")});
    read({group_at(600, 100, 1000, "")});
    read({group_at(600, 100, 1000, "")});
    read({group_at(1000, 100, 1000, "")});
    read({group_at(1000, 100, 1000, "")});
    read({group_at(1000, 1000, 1000)});
    EXPECT_THAT(finding(), HasSubstr("lost about 900 records in 1 partition (mail-0)"));
    EXPECT_THAT(events, ElementsAre(HasSubstr("lost about 500 records")));
    now += 1h;
    read({group_at(1000, 1000, 1000)});
    EXPECT_EQ(finding(), "");
}

TEST_F(GroupIncidents, AJumpCountsOnlyIfABrokerHasRefusedAFetch) {
    read({group_at(0, 10, 5000)});
    read({group_at(1000, 1500, 5000)});
    EXPECT_EQ(finding(), "") << "it may have read them";
    read({group_at(2000, 2003, 6000)}, true);
    EXPECT_THAT(finding(), HasSubstr("lost about 500 records"));
}

TEST_F(GroupIncidents, RecordsThatStreamsHasPurgedAreNoLoss) {
    for (std::int64_t at = 0; at < 100'000; at += 1000) {
        auto group = group_at(at, at, 2 * at + 9000);
        group.partitions[0].topic = "app-join-repartition";
        read({group}, true);
    }
    EXPECT_EQ(finding(), "");
}

TEST_F(GroupIncidents, TheTrendWarnsBeforeALoss) {
    // The log keeps 100,000 records in segments of 5,000. 100 arrive per reading, and 50 are read.
    std::int64_t committed = 20'000;
    for (std::int64_t end = 100'000; finding().empty(); end += 100, committed += 50) {
        read({group_at((end - 100'000) / 5000 * 5000, committed, end)});
    }
    EXPECT_THAT(finding(), testing::StartsWith("CONSUMER_GROUP_NEAR_RETENTION"));
    losses = {};
    for (std::int64_t end = 100'000; end < 200'000; end += 100) {
        read({group_at(0, 10, end)});
    }
    EXPECT_EQ(finding(), "") << "nothing is ever deleted from this topic";
}

TEST_F(GroupIncidents, OffsetsThatAreGoneGetAnEvent) {
    read({group_at(0, 5, 5, "")});
    losses.update({}, {.now = now += 10min, .is_complete = false});
    EXPECT_THAT(losses.take_events(), IsEmpty());
    read({group_at(0, 5, 5, "")});
    for (int i = 0; i < 10; ++i) {
        read({});
    }
    EXPECT_THAT(events,
                ElementsAre(HasSubstr(R"(offsets of the consumer group "mailer" are gone)")));
}

TEST_F(GroupIncidents, MemoryIsBoundedFor10000TopicsAnd2000Groups) {
    std::vector<Group> groups(2000, group_at(500, 10, 1000));
    for (std::size_t i = 0; i < groups.size(); ++i) {
        groups[i].name = std::to_string(i);
        groups[i].partitions.resize(60, groups[i].partitions[0]);
        for (std::size_t k = 0; k < 60; ++k) {
            groups[i].partitions[k].topic = std::to_string((60 * i + k) % 10'000);
        }
    }
    for (int i = 0; i < 2; ++i) {
        losses.update(groups, {.now = now += 15s});
        EXPECT_EQ(losses.followed_partitions(), LossWatch::kMostPartitions);
        EXPECT_THAT(losses.take_events(), SizeIs(LossWatch::kMostEvents));
    }
    EXPECT_THAT(losses.notices(now), SizeIs(kMostGroupFindings));
}

}  // namespace
}  // namespace ballast::coordinator
