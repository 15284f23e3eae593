#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "common/base/json.hpp"
#include "common/cluster/desired_state.hpp"
#include "coordinator/reconcile/password_stages.hpp"
#include "coordinator/state/backup_schedule.hpp"
#include "tests/unit/base/crashing_calls.hpp"
#include "tests/unit/cli_cluster/temporary_folder.hpp"

namespace ballast::coordinator {
namespace {

TEST(StoredDesiredState, SurvivesACrashAtEachWriteAndNeverGoesBack) {
    for (int step = 0;; ++step) {
        const test::TemporaryFolder root;
        const NodeFolder node{root.path()};
        ASSERT_TRUE(make_folders(node.state()));
        ASSERT_TRUE(store_desired_state(node, {1, "one"}));
        test::CrashingCalls calls(step);
        const auto stored = store_desired_state(node, {2, "two"}, calls);
        const auto state = read_desired_state(node).value();
        EXPECT_EQ(state.configuration, state.generation == 1 ? "one" : "two");
        EXPECT_TRUE(store_desired_state(node, {2, "two"}));
        EXPECT_FALSE(store_desired_state(node, {2, "other"}));
        EXPECT_FALSE(store_desired_state(node, {1, "one"}));
        if (stored) {
            break;
        }
    }
}

TEST(Placement, RisesEvenIfTheClockIsBehind) {
    const auto now = WallTime{} + std::chrono::seconds{100};
    EXPECT_EQ(next_placement({7, "a"}, "b", now), parse_placement("100 b\n"));
    EXPECT_EQ(next_placement({700, "a"}, "b", now).number, 701);
    for (const auto* text : {"", "7", "-7 a", "x a", "7 a b", "7 a/b", "99999999999999999999 a"}) {
        EXPECT_EQ(parse_placement(text).number, 0) << text;
    }
}

TEST(PasswordRotation, NodesOfConsecutiveStepsCanLogInToEachOther) {
    const std::array steps{kAcceptNewPassword, kUseNewPassword, kForgetOldPassword};
    for (std::size_t cancelled_after = 0; cancelled_after <= steps.size(); ++cancelled_after) {
        auto file = parse_replication_passwords("old\n");
        const auto take = [&](std::string_view step) {
            const auto next = parse_replication_passwords(
                to_text(after_password_step(file, step, std::to_string(file.serial))));
            EXPECT_THAT(file.current, testing::AnyOf(next.current, next.also_accepted()));
            EXPECT_THAT(next.current, testing::AnyOf(file.current, file.also_accepted()));
            file = next;
        };
        std::for_each_n(steps.begin(), cancelled_after, take);
        std::ranges::for_each(steps, take);
        EXPECT_NE(file.current, "old");
        EXPECT_EQ(file.also_accepted(), "");
        EXPECT_EQ(first_password_file(to_text(file)), "old\n");
    }
}

TEST(ScheduledBackups, ACrashAtEachWriteLeavesAWholeBackupAndOtherFiles) {
    for (int step = 0;; ++step) {
        const test::TemporaryFolder root;
        const BackupSchedule schedule{.directory = root.path(), .keep = 1, .passphrase = ""};
        Backup backup{"demo", "2026-01-30T09:00:00Z", "/demo", {{"cluster.yaml", "x"}}, ""};
        ASSERT_TRUE(write_file_durably(root.path() / "demo.backup", "manual"));
        ASSERT_TRUE(write_scheduled_backup(schedule, backup));
        backup.created = "2026-01-31T09:00:00Z";
        test::CrashingCalls calls(step);
        (void)write_scheduled_backup(schedule, backup, calls);
        const auto files = scheduled_backups(schedule, "demo").value();
        ASSERT_FALSE(files.empty());
        const auto oldest = decode_backup(read_file(files.begin()->second).value(), "");
        ASSERT_TRUE(oldest);
        EXPECT_EQ(read_file(root.path() / "demo.backup"), "manual");
        if (!calls.crashed()) {
            EXPECT_EQ(*oldest, backup);
            break;
        }
    }
}

TEST(ScheduledBackups, InvalidSchedulesAreRefused) {
    for (const auto* text : {R"({"directory":"relative"})", R"({"directory":"/a","keep":0})",
                             R"({"directory":"/a","period_seconds":59})",
                             R"({"directory":"/a","passphrase":"short"})"}) {
        EXPECT_FALSE(parse_backup_schedule(parse_json(text).value())) << text;
    }
}

}  // namespace
}  // namespace ballast::coordinator
