// The programs of commit d967b7d8 (0.2.0) wrote the files in splitting/. That cluster had three
// combined nodes and 24 declared topics. Commands overrode a retention, drained kafka-2, revoked a
// declared ACL and took a backup. The files were copied during its move to a dedicated controller.
#include <gmock/gmock.h>

#include "agent/node/accepted_document.hpp"
#include "agent/node/next_document.hpp"
#include "coordinator/admin/declared/applied_record.hpp"
#include "coordinator/operations/drains/drain_copies.hpp"
#include "coordinator/operations/drains/drained_brokers.hpp"
#include "coordinator/reconcile/reconcile.hpp"
#include "coordinator/state/backup_file.hpp"
#include "coordinator/state/declarations_file.hpp"
#include "coordinator/state/directory_migration.hpp"
#include "coordinator/state/revisions.hpp"
#include "coordinator/store/sqlite_journal.hpp"
#include "tests/unit/cli_cluster/temporary_folder.hpp"

namespace ballast::coordinator {
namespace {

const ClusterFolder kSplitting{BALLAST_SPLITTING};

OperationBook book_of_split() {
    const ballast::test::TemporaryFolder temporary;
    std::filesystem::copy(kSplitting.coordinator().root, temporary.path());
    return OperationBook(
        open_journal(temporary.path() / "operations.db").value()->load().value().operations);
}

TEST(StoredSplit, ContinuesInTheStageThatItWasIn) {
    const auto book = book_of_split();
    ASSERT_EQ(book.all().size(), 4U);
    const auto& split = *book.find("scale-2")->staged;
    EXPECT_TRUE(std::ranges::equal(split.stages, stages_of(OperationKind::scale, split.goal), {},
                                   &StageRecord::name, &Stage::name));
    EXPECT_EQ(split.current(), &split.stages.at(2));
    EXPECT_EQ(book.child_of("scale-2"), book.find("roll-4"));
}

TEST(StoredSplit, ABrokerLearnsOfTheControllerAtItsNextStart) {
    const auto configuration = read_cluster_document(kSplitting).value();
    EXPECT_EQ(storable_text(configuration).value(), read_file(kSplitting.document()).value());
    const auto node = kSplitting.node("kafka-0");
    EXPECT_TRUE(is_splitting(configuration));
    EXPECT_EQ(agent::load_accepted(node).value().controllers.replicas, 0);
    EXPECT_EQ(agent::load_offer(node).value().document.controllers.replicas, 1);
}

TEST(StoredSplit, TheJournalAndANodeHaveTheSameDrain) {
    const auto record = read_file(kSplitting.root / "nodes/kafka-0/volume/state/drains.json");
    OperationBook adopted;
    ASSERT_TRUE(DrainCopies().merge(record.value(), adopted, {}));
    EXPECT_THAT(drained_brokers(adopted), testing::ElementsAre(2));
    const auto drain = drain_of(book_of_split().all().front());
    EXPECT_EQ(drain.phase, DrainPhase::drained);
    EXPECT_EQ(drain.orders.size(), 8U);
    EXPECT_EQ(drain.orders, drain_of(adopted.all().front()).orders);
}

TEST(StoredSplit, TheOverridesAndTheRevocationAreKept) {
    EXPECT_EQ(read_declarations(kSplitting).value().topics.size(), 24U);
    const auto stored = read_file(kSplitting.root / kDeclarationsRecord).value();
    const auto record = parse_applied_record(migrated_record(stored).value()).value();
    EXPECT_EQ(record.overrides.at("topics/topic-1/retention.ms").value, "3600000");
    EXPECT_THAT(record.overrides.at(record.removed.at(0)).description,
                testing::HasSubstr("topic-3 from any host\" is removed"));
    EXPECT_FALSE(record.doubts_grants);
}

TEST(StoredSplit, TheEncryptedBackupOpens) {
    const auto bytes = read_file(kSplitting.root / "demo.backup").value();
    EXPECT_THAT(decode_backup(bytes, "backup of 0.2.0").value().journal,
                testing::HasSubstr("drain-1"));
}

}  // namespace
}  // namespace ballast::coordinator
