#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "agent/recovery/conditions.hpp"
#include "tests/unit/recovery/facts.hpp"

namespace ballast::agent {
namespace {

using namespace std::chrono_literals;
using ::testing::HasSubstr;

StartFacts empty_volume() {
    auto facts = test::broker_with_data();
    facts.dirs = {{.path = "/data"}, {.path = "/disk2"}};
    return facts;
}

TEST(VolumeLost, OfAnInSyncReplicaIsHeldWithThePartitions) {
    auto facts = empty_volume();
    facts.cluster.replicas = 30;
    facts.cluster.lost_in_sync = 5;
    facts.cluster.lost_names = {"orders-3", "orders-4"};
    const auto verdict = decide_start(facts);
    ASSERT_TRUE(verdict);
    EXPECT_EQ(verdict->step, StartStep::hold);
    EXPECT_EQ(verdict->finding.code, "VOLUME_LOST");
    EXPECT_EQ(verdict->look_again, 5s);
    EXPECT_THAT(verdict->finding.reason,
                HasSubstr("of 5 partitions (orders-3, orders-4, and 3 more)"));
    EXPECT_THAT(verdict->finding.next_step, HasSubstr("kafka-0"));
}

TEST(VolumeLost, OfAReplicaOutOfSyncMayStart) {
    auto facts = empty_volume();
    facts.cluster.replicas = 30;
    EXPECT_FALSE(decide_start(facts));
}

TEST(VolumeLost, IsHeldWhileItCannotBeAsked) {
    for (const bool known : {false, true}) {
        auto facts = empty_volume();
        facts.cluster.known = known;
        facts.cluster.replicas_known = false;
        facts.cluster.unknown_because = "zookeeper-1: connection refused";
        const auto verdict = decide_start(facts);
        ASSERT_TRUE(verdict);
        EXPECT_EQ(verdict->step, StartStep::hold);
        EXPECT_EQ(verdict->finding.code, "START_GUARD_BLIND");
        EXPECT_EQ(verdict->look_again, 2s);
        EXPECT_THAT(verdict->finding.reason, HasSubstr("connection refused"));
    }
}

TEST(VolumeLost, IsAlsoOneDirOfSeveral) {
    auto facts = empty_volume();
    facts.dirs.front().empty = false;
    facts.dirs.front().meta = {{.cluster_id = "w4F", .broker_id = 0}};
    facts.cluster.lost_in_sync = 1;
    facts.cluster.lost_names = {"orders-3"};
    const auto verdict = decide_start(facts);
    ASSERT_TRUE(verdict);
    EXPECT_EQ(verdict->finding.code, "VOLUME_LOST");
    EXPECT_THAT(verdict->finding.reason, HasSubstr("/disk2 contains no partition logs"));
    facts.dirs.front().readable = false;  // Kafka makes no logs anew then
    facts.dirs.front().write_error = "Input/output error";
    EXPECT_FALSE(decide_start(facts));
    facts.dirs.front().readable = true;
    facts.dirs.front().write_error.clear();
    facts.dirs.back().write_error = "Permission denied";  // a folder on which nothing is mounted
    EXPECT_FALSE(decide_start(facts));
}

TEST(VolumeLost, MayBeAccepted) {
    auto facts = empty_volume();
    facts.cluster.lost_in_sync = 1;
    facts.loss_file = "/node/run/accept-data-loss";
    EXPECT_THAT(decide_start(facts)->finding.next_step, HasSubstr("touch /node/run/accept"));
    facts.loss_accepted = true;
    EXPECT_FALSE(decide_start(facts));
}

TEST(VolumeLost, IsNothingAtABirthOrWithDataInAllDirs) {
    auto facts = empty_volume();
    facts.cluster = {};
    facts.identity.birth = true;
    EXPECT_FALSE(decide_start(facts));
    facts.identity.birth = false;
    for (auto& dir : facts.dirs) {
        dir.empty = false;
        dir.meta = {{.cluster_id = "w4F", .broker_id = 0}};
    }
    EXPECT_FALSE(decide_start(facts));
}

}  // namespace
}  // namespace ballast::agent
