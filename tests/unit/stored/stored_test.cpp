// What users have on their disks: the files in released/ were written by the programs of commit
// 2568040 (one broker, one ZooKeeper server, a roll, a stop, a hold, `ballast down`). Every later
// version opens them, and what it writes back an agent of then can read, which refuses members that
// it does not know.
#include <gtest/gtest.h>

#include <filesystem>

#include "agent/node/accepted_document.hpp"
#include "agent/node/journal.hpp"
#include "common/base/files.hpp"
#include "coordinator/coordinator_identity.hpp"
#include "coordinator/state/cluster_folder.hpp"
#include "coordinator/store/sqlite_journal.hpp"
#include "tests/unit/cli_cluster/temporary_folder.hpp"

namespace ballast {
namespace {

class Stored : public testing::Test {
  protected:
    Stored() {
        std::filesystem::copy(BALLAST_RELEASED, folder_.root,
                              std::filesystem::copy_options::recursive);
    }

    static std::string text(const std::filesystem::path& file) {
        return read_file(file).value_or("cannot be read: " + file.string());
    }

    test::TemporaryFolder temporary_;
    ClusterFolder folder_{temporary_.path() / "stored"};
};

TEST_F(Stored, TheClusterOpensAndIsWrittenAsBefore) {
    const auto record = read_record(folder_);
    ASSERT_TRUE(record) << record.error().message;
    EXPECT_EQ(record->name, "stored");
    EXPECT_TRUE(record->born);
    const auto before = text(folder_.record());
    ASSERT_TRUE(write_record(folder_, *record));
    EXPECT_EQ(text(folder_.record()), before);
    const auto document = read_cluster_document(folder_);
    ASSERT_TRUE(document) << document.error().message;
    EXPECT_EQ(document->kafka.replicas, 1);
}

TEST_F(Stored, TheNodesOpenAndAreWrittenAsBefore) {
    const auto nodes = read_nodes(folder_);
    ASSERT_TRUE(nodes) << nodes.error().message;
    ASSERT_EQ(nodes->size(), 2U);
    for (const auto& node : *nodes) {
        const NodeFolder folders = folder_.node(node.name);
        const auto before = text(folders.root / "node.json");
        std::filesystem::remove(folders.root / "node.json");
        ASSERT_TRUE(write_node(folder_, node));
        EXPECT_EQ(text(folders.root / "node.json"), before);
        const auto document = agent::load_accepted(folders);
        EXPECT_TRUE(document) << document.error().message;
    }
}

// The first version took every one of these, and no later one takes them anew.
TEST_F(Stored, DocumentsWithWhatIsRefusedSinceOpenAndAreTakenAgain) {
    const auto accepted = folder_.node("kafka-0").accepted();
    auto document = text(accepted);
    document.replace(document.find("config: {}"), 10,
                     "config: {log.roll.hours: 1e2, log.preallocate: \"yes\", ssl.key.password: "
                     "\"${env:PASSWORD}\", compression.type: GZIP}");
    for (const auto& file : {accepted, folder_.document()}) {
        ASSERT_TRUE(write_file_durably(file, document));
    }
    const auto of_node = agent::load_accepted(folder_.node("kafka-0"));
    ASSERT_TRUE(of_node) << of_node.error().message;
    EXPECT_TRUE(read_cluster_document(folder_));
    // As `ballast up` hands it to a node that is down, and to a new one.
    for (const char* node : {"kafka-0", "kafka-1"}) {
        const auto again = agent::accept_document(folder_.node(node), folder_.document());
        ASSERT_TRUE(again) << again.error().message;
        EXPECT_EQ(document::revision(*again), document::revision(*of_node));
    }
}

TEST_F(Stored, TheAgentsJournalsOpenAndAreWrittenAsBefore) {
    const auto broker = folder_.node("kafka-0").journal();
    const auto server = folder_.node("zookeeper-1").journal();
    for (const auto& file : {broker, server}) {
        const auto before = text(file);
        const auto journal = agent::load_journal(file);
        ASSERT_TRUE(journal) << journal.error().message;
        ASSERT_TRUE(agent::save_journal(file, *journal));
        EXPECT_EQ(text(file), before);
    }
    EXPECT_FALSE(agent::load_journal(broker)->intent.run);
    EXPECT_EQ(agent::load_journal(server)->hold->reason, "fixture");
}

TEST_F(Stored, TheCoordinatorsFilesOpen) {
    const auto identity =
        coordinator::parse_coordinator_identity(text(folder_.coordinator_identity()));
    ASSERT_TRUE(identity) << identity.error().message;
    EXPECT_EQ(identity->nodes.size(), 2U);
    auto journal = coordinator::open_journal(folder_.coordinator().root / "operations.db");
    ASSERT_TRUE(journal) << journal.error().message;
    const auto kept = (*journal)->load();
    ASSERT_TRUE(kept) << kept.error().message;
    EXPECT_EQ(kept->epoch, 1U);
    ASSERT_EQ(kept->operations.size(), 1U);
    EXPECT_EQ(kept->operations.front().reason, "format");
}

}  // namespace
}  // namespace ballast
