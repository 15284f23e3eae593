#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "agent/recovery/conditions.hpp"
#include "agent/recovery/next_start.hpp"
#include "tests/unit/recovery/facts.hpp"

namespace ballast::agent {
namespace {

using ::testing::AllOf;
using ::testing::HasSubstr;

StartFacts with(std::vector<std::string> folders) {
    auto facts = test::broker_with_data();
    facts.dirs.front().foreign_folders = std::move(folders);
    return facts;
}

TEST(ForeignFolder, HoldsTheStartAndIsNamed) {
    const auto verdict = decide_start(with({"lost+found"}));
    ASSERT_TRUE(verdict);
    EXPECT_EQ(verdict->step, StartStep::hold);
    EXPECT_GT(verdict->look_again, std::chrono::seconds{0});
    EXPECT_EQ(verdict->finding.code, "FOREIGN_FOLDER");
    EXPECT_THAT(verdict->finding.reason, HasSubstr("/data contains lost+found;"));
    EXPECT_THAT(verdict->finding.next_step, AllOf(HasSubstr("/data"), HasSubstr("automatically")));
    EXPECT_THAT(decide_start(with({"a", "b", "c", "d", "e"}))->finding.reason,
                HasSubstr("a, b, c and 2 more"));
}

// The one that runs would be stopped for nothing.
TEST(ForeignFolder, IsAReasonAgainstARestart) {
    const auto hold = find_hold_of_next_start(with({"lost+found"}), 7);
    ASSERT_TRUE(hold);
    EXPECT_EQ(hold->code, "FOREIGN_FOLDER");
}

TEST(ForeignFolder, HoldsNothingInADirThatKafkaLeavesOut) {
    auto facts = with({"lost+found"});
    facts.dirs.push_back({.path = "/data2", .empty = false, .meta = facts.dirs.front().meta});
    facts.dirs.front().write_error = "Read-only file system";
    EXPECT_FALSE(decide_start(facts));
    EXPECT_FALSE(decide_start(test::broker_with_data()));
}

TEST(ForeignFolder, IsTheReasonOfARealEnd) {
    const auto verdict = explain_exit(test::ended(Role::kafka, 1, "broker_foreign_folder.log"));
    EXPECT_EQ(verdict.after, AfterExit::hold);
    EXPECT_EQ(verdict.finding.code, "FOREIGN_FOLDER");
    EXPECT_THAT(verdict.finding.reason, HasSubstr("lost+found"));
}

}  // namespace
}  // namespace ballast::agent
