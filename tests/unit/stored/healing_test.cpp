// The programs of commit 88ed39e3 wrote the files in healing/. That cluster had four brokers and 24
// declared topics. It turned self-healing on, drained and undrained kafka-1, was backed up and lost
// kafka-3. All of its processes were killed as soon as the healing began.
#include <gmock/gmock.h>

#include "agent/node/accepted_document.hpp"
#include "agent/node/journal.hpp"
#include "agent/node/next_document.hpp"
#include "coordinator/admin/tokens/named_tokens.hpp"
#include "coordinator/operations/drains/draining.hpp"
#include "coordinator/platform/hosts/stored_state.hpp"
#include "coordinator/state/backup_file.hpp"
#include "coordinator/state/declarations_file.hpp"
#include "coordinator/state/revisions.hpp"
#include "coordinator/store/sqlite_journal.hpp"
#include "coordinator/upkeep/healing.hpp"
#include "tests/unit/cli_cluster/temporary_folder.hpp"
#include "tests/unit/plan/clusters.hpp"

namespace ballast::coordinator {
namespace {

class StoredHealing : public testing::Test {
  protected:
    StoredHealing() {
        std::filesystem::copy(BALLAST_HEALING, folder_.root,
                              std::filesystem::copy_options::recursive);
    }

    // The operations are only in the write-ahead log.
    std::vector<Operation> operations() const {
        const auto journal = open_journal(folder_.coordinator().root / "operations.db");
        return journal.value()->load().value().operations;
    }

    ballast::test::TemporaryFolder temporary_;
    ClusterFolder folder_{temporary_.path() / "demo"};
};

TEST_F(StoredHealing, TheConfigurationKeepsItsTextAndRevision) {
    const auto configuration = read_cluster_document(folder_).value();
    EXPECT_EQ(configuration.heal_dead_broker_after, "30s");
    EXPECT_EQ(storable_text(configuration).value(), read_file(folder_.document()).value());
    EXPECT_EQ(document::revision(configuration), "5a7283f609ec");
    const auto revisions = read_revisions(folder_).value();
    ASSERT_EQ(revisions.size(), 2U);
    EXPECT_EQ(revisions.back().note.reason, "settings-1");
}

TEST_F(StoredHealing, ANodeKeepsTheConfigurationForItsNextStart) {
    const auto node = folder_.node("kafka-0");
    EXPECT_EQ(document::revision(agent::load_accepted(node).value()), "ffdcb64ee97c");
    EXPECT_EQ(agent::load_offer(node).value().document.heal_dead_broker_after, "30s");
    EXPECT_TRUE(agent::load_journal(node.journal()).value().intent.run);
    EXPECT_EQ(read_node_states(folder_).at("kafka-0").state.generation, 2);
}

TEST_F(StoredHealing, TheHealingIsStillActiveAndTheDrainIsOver) {
    const OperationBook book(operations());
    ASSERT_EQ(book.all().size(), 3U);
    ASSERT_NE(book.active(), nullptr);
    EXPECT_EQ(book.active()->by, kByHealing);
    EXPECT_EQ(book.active()->moves.count(), 35U);
    EXPECT_THAT(drained_brokers(book), testing::IsEmpty());
}

// That release stored no subject by which self-healing could recognize its operation.
TEST_F(StoredHealing, ItIsNotRepeatedAfterACancel) {
    auto view = test::quorum_of(4, 3, {{"orders-1", 2, {{{1, 2, 3}, {1, 2}}}}});
    test::take_down(view, "kafka-3");
    auto healing = operations().back();
    ASSERT_TRUE(apply(healing, OperationEvent::cancel, view.wall, ""));
    ASSERT_TRUE(apply(healing, OperationEvent::idle, view.wall, ""));
    const auto died = view.now - std::chrono::minutes{1};
    HealingWatch watch{.absent = {{3, {died, died}}}};
    const auto step =
        decide_healing(watch, view, OperationBook({healing}), std::chrono::seconds{30});
    EXPECT_FALSE(step.request);
    EXPECT_THAT(step.notices.at(0).message, testing::HasSubstr("rebalance-3 was cancelled"));
}

TEST_F(StoredHealing, TheDeclarationsAndTheTokenAreRead) {
    const auto declared = read_declarations(folder_).value();
    EXPECT_EQ(declared.topics.size(), 24U);
    EXPECT_EQ(declared.users.at(0).acls.size(), 1U);
    EXPECT_EQ(declared.users.at(0).quotas.size(), 1U);
    EXPECT_TRUE(read_named_tokens(folder_).value().at(0).reads_records);
}

TEST_F(StoredHealing, TheEncryptedBackupOpens) {
    const auto bytes = read_file(folder_.root / "demo.backup").value();
    const auto backup = decode_backup(bytes, "backup format four").value();
    EXPECT_EQ(backup.files.size(), 38U);
    EXPECT_EQ(backup.files.at("cluster.yaml"), read_file(folder_.document()).value());
    EXPECT_THAT(backup.journal, testing::HasSubstr("drain-2"));
}

}  // namespace
}  // namespace ballast::coordinator
