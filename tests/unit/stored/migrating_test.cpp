// The files in migrating/ are of one of three machines, in the formats of commit cebf81c: those of
// the nodes from the moment when its broker had left ZooKeeper, the journal from after `migrate
// finalize`.
#include <gmock/gmock.h>

#include <filesystem>

#include "agent/node/accepted_document.hpp"
#include "common/base/files.hpp"
#include "common/cluster/cluster_nodes.hpp"
#include "common/document/migration.hpp"
#include "coordinator/store/sqlite_journal.hpp"
#include "tests/unit/cli_cluster/temporary_folder.hpp"

namespace ballast {
namespace {

const std::filesystem::path kMigrating = BALLAST_MIGRATING;

TEST(StoredMigration, NodesStartInThePhaseThatTheyWereIn) {
    for (const auto& [name, from] : {std::pair{"kafka-0", MetadataFrom::controllers},
                                     {"controller-100", MetadataFrom::both}}) {
        const NodeFolder folder{kMigrating / "nodes" / name};
        const auto text = read_file(folder.identity()).value();
        const auto identity = parse_node_identity(text);
        ASSERT_TRUE(identity) << identity.error().message;
        EXPECT_EQ(to_json(*identity), text);
        EXPECT_EQ(identity->quorum.controllers.size(), 3U);
        EXPECT_EQ(identity->zookeepers.size(), 3U);
        const auto document = agent::load_accepted(folder);
        ASSERT_TRUE(document) << document.error().message;
        EXPECT_EQ(document::metadata_from(*document, identity->role), from);
    }
}

TEST(StoredMigration, TheListOfNodesHasTheClustersId) {
    const auto nodes = parse_cluster_nodes(read_file(kMigrating / "nodes.json").value());
    ASSERT_TRUE(nodes) << nodes.error().message;
    EXPECT_EQ(nodes->quorum_for(Role::kafka).cluster_id, "zWbnUM1jQyq0TMnfVVtE6g");
    EXPECT_EQ(nodes->quorum_for(Role::kafka).controllers.size(), 3U);
}

TEST(StoredMigration, TheJournalHasItsPhases) {
    const test::TemporaryFolder temporary;
    const auto file = temporary.path() / "operations.db";
    std::filesystem::copy_file(kMigrating / "operations.db", file);
    auto journal = coordinator::open_journal(file);
    ASSERT_TRUE(journal) << journal.error().message;
    const auto kept = (*journal)->load();
    ASSERT_TRUE(kept) << kept.error().message;
    ASSERT_EQ(kept->operations.size(), 3U);
    EXPECT_EQ(kept->operations[1].work.kind, coordinator::OperationKind::migrate);
    EXPECT_EQ(kept->operations[1].work.document.phase, "moved");
    EXPECT_EQ(kept->operations[2].work.document.phase, "finalized");
}

}  // namespace
}  // namespace ballast
