#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "agent/recovery/all_conditions.hpp"
#include "agent/recovery/conditions.hpp"
#include "common/base/units.hpp"
#include "tests/unit/recovery/facts.hpp"

namespace ballast::agent {
namespace {

using namespace std::chrono_literals;
using ::testing::HasSubstr;

StartFacts with_free(std::int64_t mebi) {
    auto facts = test::broker_with_data();
    facts.dirs.front().clean_marker = true;
    facts.dirs.front().free_bytes = mebi * kMebi;
    facts.dirs.front().total_bytes = 20000 * kMebi;
    facts.needed_free_bytes = 1024 * kMebi;
    facts.floor_bytes = 64 * kMebi;
    return facts;
}

// Its JVM ended since the disk was full.
StartFacts ended_with_free(std::int64_t mebi, std::int64_t reserve_mebi) {
    auto facts = with_free(mebi);
    facts.last_end_code = "DISK_FULL";
    facts.reserve_bytes = reserve_mebi * kMebi;
    facts.dirs.front().has_reserve = reserve_mebi > 0;
    return facts;
}

const GiveBackReserve* given_back(const std::optional<StartVerdict>& verdict) {
    return verdict && verdict->action ? std::get_if<GiveBackReserve>(&*verdict->action) : nullptr;
}

TEST(DiskNearlyFull, BeforeTheStartIsHeldWithTheNumbers) {
    const auto verdict = decide_start(with_free(100));
    ASSERT_TRUE(verdict);
    EXPECT_EQ(verdict->step, StartStep::hold);
    EXPECT_EQ(verdict->finding.code, "DISK_FULL");
    EXPECT_EQ(verdict->look_again, 10s);
    EXPECT_EQ(verdict->finding.reason,
              "/data has 100 MiB free of 20000 MiB, but 1024 MiB are needed");
    EXPECT_THAT(verdict->finding.next_step, HasSubstr("automatically"));
}

TEST(DiskNearlyFull, TakesTheReserveForRoomAndKeepsIt) {
    auto facts = with_free(800);
    facts.reserve_bytes = 256 * kMebi;
    facts.dirs.front().has_reserve = true;
    EXPECT_FALSE(decide_start(facts)) << "it starts";
    facts.dirs.front().free_bytes = 700 * kMebi;
    EXPECT_EQ(decide_start(facts)->step, StartStep::hold);
}

TEST(DiskNearlyFull, GivesOneStartOnAFullDisk) {
    auto facts = ended_with_free(0, 256);
    const auto verdict = decide_start(facts);
    const auto* action = given_back(verdict);
    ASSERT_TRUE(action);
    EXPECT_TRUE(action->try_full_disk);
    EXPECT_EQ(action->keep_bytes, 136 * kMebi) << "for the agent's journal and a second start";
    EXPECT_THAT(verdict->finding.reason, HasSubstr("0 MiB free"));

    // As the machine is after that.
    facts = ended_with_free(240, 16);
    facts.full_disk = FullDisk::tried;
    EXPECT_FALSE(decide_start(facts)) << "it starts";

    // Its JVM ended for want of room again.
    facts = ended_with_free(240, 16);
    facts.full_disk = FullDisk::failed;
    const auto held = decide_start(facts);
    ASSERT_TRUE(held);
    EXPECT_EQ(held->step, StartStep::hold);
    EXPECT_THAT(held->finding.reason,
                HasSubstr("1024 MiB are needed; an attempt to start with less"));
    facts.dirs.front().free_bytes = 1024 * kMebi;
    EXPECT_FALSE(decide_start(facts)) << "the full need is free";
}

TEST(DiskNearlyFull, NeedsAFloorForThatStart) {
    EXPECT_EQ(decide_start(ended_with_free(0, 79))->step, StartStep::act);
    EXPECT_FALSE(given_back(decide_start(ended_with_free(0, 79)))->try_full_disk);
    EXPECT_TRUE(given_back(decide_start(ended_with_free(0, 80)))->try_full_disk);
    EXPECT_TRUE(given_back(decide_start(ended_with_free(64, 0)))->try_full_disk);
    EXPECT_EQ(decide_start(ended_with_free(63, 0))->step, StartStep::hold);

    auto elsewhere = ended_with_free(0, 256);
    elsewhere.dirs.push_back(elsewhere.dirs.front());
    elsewhere.dirs.back().has_reserve = false;  // on another file system
    EXPECT_FALSE(given_back(decide_start(elsewhere))->try_full_disk);
    elsewhere.dirs.back().free_bytes = 64 * kMebi;
    EXPECT_TRUE(given_back(decide_start(elsewhere))->try_full_disk);

    auto used_up = ended_with_free(10, 0);
    used_up.full_disk = FullDisk::tried;
    EXPECT_EQ(decide_start(used_up)->step, StartStep::hold);
}

TEST(DiskNearlyFull, GivesNoSuchStartWhereThePersonOrTheCoordinatorStoppedTheJvm) {
    for (const char* code : {"", "STOPPED", "STOPPED_UNCLEAN"}) {
        auto facts = ended_with_free(200, 0);
        facts.last_end_code = code;
        EXPECT_EQ(decide_start(facts)->step, StartStep::hold) << code;
    }
    for (const char* code : {"ENDED_UNSEEN", "KILLED", "ALL_LOG_DIRS_FAILED"}) {
        auto facts = ended_with_free(200, 0);
        facts.last_end_code = code;
        EXPECT_TRUE(given_back(decide_start(facts))->try_full_disk) << code;
    }
}

TEST(DiskNearlyFull, GivesThatStartAlsoWhereAnOrderClearedTheCodeOfTheEnd) {
    auto facts = ended_with_free(0, 256);
    facts.last_end_code.clear();  // `ballast down` and `up`
    facts.dirs.front().clean_marker = false;
    EXPECT_TRUE(given_back(decide_start(facts))->try_full_disk);
}

TEST(DiskNearlyFull, LeavesRoomForTheAgentsJournalWhileItHoldsTheNode) {
    auto facts = ended_with_free(0, 100);
    facts.full_disk = FullDisk::failed;
    const auto verdict = decide_start(facts);
    const auto* action = given_back(verdict);
    ASSERT_TRUE(action);
    EXPECT_FALSE(action->try_full_disk);
    EXPECT_EQ(action->keep_bytes, 84 * kMebi);
    facts.dirs.front().free_bytes = 16 * kMebi;
    EXPECT_EQ(decide_start(facts)->step, StartStep::hold);
}

TEST(DiskNearlyFull, IsNotMadeOfWhatIsUnknown) {
    auto facts = with_free(0);
    facts.dirs.front().free_bytes = -1;
    EXPECT_FALSE(decide_start(facts));
    EXPECT_FALSE(decide_start(with_free(1024)));
}

TEST(DiskNearlyFull, HoldsAZooKeeperServer) {
    auto facts = test::zookeeper_with_data();
    facts.dirs.front().free_bytes = 0;
    facts.needed_free_bytes = 1024 * kMebi;
    const auto verdict = decide_start(facts);
    ASSERT_TRUE(verdict);
    EXPECT_EQ(verdict->finding.code, "DISK_FULL");
    EXPECT_THAT(verdict->finding.next_step, HasSubstr("PurgeTxnLog"));
}

TEST(DiskNearlyFull, WhileItRunsIsAWarning) {
    const RunningFacts facts{.dirs = with_free(900).dirs, .needed_free_bytes = 1024 * kMebi};
    const auto found = kDiskNearlyFull.while_running(facts);
    ASSERT_TRUE(found);
    EXPECT_EQ(found->code, "DISK_NEARLY_FULL");
    EXPECT_THAT(found->reason, HasSubstr("900 MiB free"));
    EXPECT_FALSE(kDiskNearlyFull.while_running(
        {.dirs = with_free(1024).dirs, .needed_free_bytes = 1024 * kMebi}));
}

TEST(DiskNearlyFull, IsTheReasonOfRealBrokersEnds) {
    for (const char* fixture :
         {"broker_disk_full.log", "broker_disk_full_3.7.log", "broker_started_on_full_disk.log"}) {
        const auto verdict = explain_exit(test::ended(Role::kafka, 1, fixture));
        EXPECT_EQ(verdict.finding.code, "DISK_FULL") << fixture;
        EXPECT_EQ(verdict.after, AfterExit::restart);
    }
}

TEST(DiskNearlyFull, ExplainsAFailedWriteToTheMetadataLog) {
    for (const auto role : {Role::controller, Role::kafka}) {
        EXPECT_EQ(explain_exit(test::ended(role, 1, "controller_disk_full.log")).finding.code,
                  "DISK_FULL");
        EXPECT_FALSE(
            kDiskNearlyFull.after_exit(test::ended(role, 1, "broker_outdated_voters.log")));
    }
}

TEST(DiskNearlyFull, IsNotTheReasonOfAnEndThatOnlyFollowedIt) {
    auto facts = test::ended(Role::kafka, 1, "broker_one_dir_full.log");
    EXPECT_FALSE(kDiskNearlyFull.after_exit(facts));
}

TEST(DiskNearlyFull, KeepsTheSecondStartForTheOperator) {
    auto facts = ended_with_free(16, 120);
    facts.full_disk = FullDisk::failed;
    EXPECT_THAT(decide_start(facts)->finding.next_step, HasSubstr("`ballast node restart kafka-"));
    facts.is_requested = true;
    const auto verdict = decide_start(facts);
    ASSERT_TRUE(given_back(verdict));
    EXPECT_TRUE(given_back(verdict)->try_full_disk);
    EXPECT_EQ(given_back(verdict)->keep_bytes, 16 * kMebi);

    facts.reserve_bytes = 16 * kMebi;
    EXPECT_EQ(decide_start(facts)->step, StartStep::hold);
    EXPECT_THAT(decide_start(facts)->finding.next_step, ::testing::Not(HasSubstr("node restart")));
}

TEST(DiskNearlyFull, ReleasesOnlyTheReserveOfTheFullDisk) {
    auto facts = ended_with_free(5000, 256);
    facts.last_end_code = "STOPPED_UNCLEAN";
    facts.is_requested = true;
    auto full = with_free(0).dirs.front();
    full.path = full.reserve_holder = "/second";
    full.own_reserve_bytes = 216 * kMebi;
    facts.dirs.push_back(full);
    const auto verdict = decide_start(facts);
    ASSERT_TRUE(given_back(verdict));
    EXPECT_EQ(given_back(verdict)->keep_bytes, 256 * kMebi);
    EXPECT_EQ(given_back(verdict)->keep_in_log_dirs.at("/second"), 116 * kMebi);
}

}  // namespace
}  // namespace ballast::agent
