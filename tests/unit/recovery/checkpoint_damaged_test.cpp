#include "agent/recovery/checkpoint_damaged.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "agent/recovery/conditions.hpp"
#include "tests/unit/recovery/facts.hpp"

namespace ballast::agent {
namespace {

using ::testing::AllOf;
using ::testing::HasSubstr;
using ::testing::Not;

const std::string kDir = "/srv/demo/kafka-0/volume/data/";

// A file of 20 zeros; one of none, which Kafka names nowhere.
TEST(CheckpointDamaged, HoldsAfterTheFirstEndOfARealBroker) {
    for (const auto& [fixture, file] : std::vector<std::pair<std::string, std::string>>{
             {"checkpoint", "t-0/leader-epoch-checkpoint"},
             {"partition_metadata", "t-0/partition.metadata"},
             {"partition_metadata_empty", "t-0/partition.metadata"}}) {
        auto facts = test::ended(Role::kafka, 1, "broker_" + fixture + ".log");
        EXPECT_TRUE(may_be_a_damaged_checkpoint(facts)) << fixture;
        facts.damaged_checkpoints = {kDir + file};
        const auto verdict = explain_exit(facts);
        EXPECT_EQ(verdict.after, AfterExit::hold) << fixture;
        EXPECT_EQ(verdict.finding.code, "CHECKPOINT_DAMAGED");
        EXPECT_THAT(verdict.finding.reason, HasSubstr(kDir + file));
        EXPECT_THAT(verdict.finding.next_step,
                    AllOf(HasSubstr("`ballast node replace-replica kafka-0 t-0`"),
                          HasSubstr("If no other replica is in sync, move only the file"),
                          HasSubstr("ballast node start kafka-0")));
    }
}

// Kafka named the file more entries ago than the agent remembers.
TEST(CheckpointDamaged, NeedsNoWordOfTheFile) {
    auto facts = test::ended(Role::kafka, 1, "broker_checkpoint.log");
    facts.recent.erase(facts.recent.begin(), facts.recent.end() - 1);
    facts.damaged_checkpoints = {kDir + "recovery-point-offset-checkpoint", kDir + "t-1/x"};
    EXPECT_THAT(explain_exit(facts).finding.reason,
                HasSubstr(kDir + "recovery-point-offset-checkpoint, " + kDir + "t-1/x"));
}

TEST(CheckpointDamaged, OfAWholeLogDirIsTheFileAlone) {
    auto facts = test::ended(Role::kafka, 1, "broker_checkpoint.log");
    facts.damaged_checkpoints = {kDir + "replication-offset-checkpoint"};
    EXPECT_THAT(explain_exit(facts).finding.next_step,
                AllOf(HasSubstr("move the file out of the log directory"),
                      Not(HasSubstr("move the directory"))));
}

TEST(CheckpointDamaged, IsNotTheReasonOfOtherEnds) {
    const auto whole = test::ended(Role::kafka, 1, "broker_checkpoint.log");
    EXPECT_EQ(explain_exit(whole).finding.code, "ALL_LOG_DIRS_FAILED") << "all files are whole";
    for (const char* fixture : {"broker_config_value.log", "broker_lock.log", "broker_port.log"}) {
        auto facts = test::ended(Role::kafka, 1, fixture);
        EXPECT_FALSE(may_be_a_damaged_checkpoint(facts)) << fixture;
        facts.damaged_checkpoints = {kDir + "cleaner-offset-checkpoint"};
        EXPECT_NE(explain_exit(facts).finding.code, "CHECKPOINT_DAMAGED") << fixture;
    }
    auto full = test::ended(Role::kafka, 1, "broker_disk_full.log");
    full.damaged_checkpoints = {kDir + "cleaner-offset-checkpoint"};
    EXPECT_EQ(explain_exit(full).finding.code, "DISK_FULL");
}

// With several log dirs the broker goes on without one.
TEST(CheckpointDamaged, IsToldWhileTheBrokerServesFromOtherDirs) {
    const auto log = test::recorded(std::string(RECOVERY_FIXTURES) + "/broker_checkpoint.log");
    ASSERT_FALSE(log.empty());
    auto entry = log.front();
    const auto finding = find_in_log(entry);
    ASSERT_TRUE(finding);
    EXPECT_EQ(finding->code, "CHECKPOINT_DAMAGED");
    EXPECT_THAT(finding->reason, HasSubstr(kDir + "t-0/leader-epoch-checkpoint"));
    EXPECT_THAT(finding->next_step, HasSubstr("stop the node"));
    entry.stack = "java.io.IOException: Input/output error";
    EXPECT_FALSE(find_in_log(entry)) << "that is the disk";
}

}  // namespace
}  // namespace ballast::agent
