// The journal in repairing/ was copied from a cluster during a replica replacement.
#include <gtest/gtest.h>

#include "coordinator/store/sqlite_journal.hpp"
#include "tests/unit/cli_cluster/temporary_folder.hpp"

namespace ballast::coordinator {
namespace {

TEST(StoredRepairs, KeepAFailedTrialAResetAndAnUnfinishedReplacement) {
    const ballast::test::TemporaryFolder temporary;
    const auto file = temporary.path() / "operations.db";
    std::filesystem::copy_file(BALLAST_REPAIRING "/operations.db", file);
    const auto operations = open_journal(file).value()->load().value().operations;

    const auto& trial = operations.at(1).work.document.rollout;
    EXPECT_EQ(trial.tried.at(0).value, "262144000");
    EXPECT_EQ(trial.failure_code, "NODE_FAILED");
    EXPECT_FALSE(trial.has_spread);
    EXPECT_EQ(operations.at(2).work.kind, OperationKind::reset_dynamic);
    EXPECT_TRUE(operations.at(2).work.document.rollout.is_repair);
    const auto& replacement = operations.at(3);
    EXPECT_EQ(replacement.state, OperationState::running);
    EXPECT_EQ(replacement.staged->goal.partition, "orders-0");
    EXPECT_EQ(replacement.handover.reordered.size(), 1U);
}

}  // namespace
}  // namespace ballast::coordinator
