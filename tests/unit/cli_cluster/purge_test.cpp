#include "coordinator/cli/up/purge.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "coordinator/platform/local/node_layout.hpp"
#include "tests/unit/cli_cluster/temporary_folder.hpp"

namespace ballast::cli {
namespace {

using test::TemporaryFolder;
using ::testing::Contains;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::Not;

class Purge : public ::testing::Test {
  protected:
    TemporaryFolder root_;
    ClusterFolder folder_{root_.path() / "cluster"};
    ClusterRecord record_{.name = "demo", .created = "2026-01-31T09:00:00Z", .block = 12};
    AddressClaims claims_{root_.path() / "claims"};
    ClusterIndex index_{root_.path() / "data"};
    std::filesystem::path secrets_ = root_.path() / "memory" / "demo-12";

    void SetUp() override {
        std::filesystem::create_directory(folder_.root);
        ASSERT_TRUE(claims_.claim("demo", folder_.root, 12, [](int) { return true; }));
        ASSERT_TRUE(write_cluster_document(folder_, {}));
        ASSERT_TRUE(write_record(folder_, record_));
        ASSERT_TRUE(index_.add({"demo", folder_.root}));
        NodeIdentity node;
        node.cluster = "demo";
        node.name = "kafka-0";
        node.address = "127.12.2.1";
        node.secrets_dir = secrets_ / "kafka-0";
        ASSERT_TRUE(write_node(folder_, node));
        put(folder_.node("kafka-0").volume() / "data" / "topic-0" / "0.log");
        put(secrets_ / "kafka-0" / "password");
    }
    static void put(const std::filesystem::path& file, const std::string& content = "x") {
        ASSERT_TRUE(make_folders(file.parent_path()));
        ASSERT_TRUE(write_file_durably(file, content));
    }
    void run() {
        const auto list = list_purge(folder_, record_);
        ASSERT_TRUE(list);
        const auto purged = purge(folder_, record_, *list, claims_, index_);
        ASSERT_TRUE(purged) << purged.error().message;
    }
};

TEST_F(Purge, LeavesNothingOfACluster) {
    for (const auto* file : {"state.lock", "cli-token", "before-migration.json",
                             "replaced/1/pki/ca.key", "nodes/kafka-0/rack.json"}) {
        put(folder_.root / file);
    }
    run();
    EXPECT_FALSE(std::filesystem::exists(folder_.root));
    EXPECT_FALSE(std::filesystem::exists(secrets_));
    EXPECT_FALSE(claims_.holder(12).value().has_value());
    EXPECT_THAT(index_.list().value(), IsEmpty());
}

TEST_F(Purge, LeavesWhatBallastDidNotMake) {
    put(folder_.root / "notes.txt");
    put(folder_.node("kafka-0").root / "mine" / "diary");
    EXPECT_THAT(list_purge(folder_, record_)->strangers,
                ElementsAre(Stranger{folder_.node("kafka-0").root / "mine"},
                            Stranger{folder_.root / "notes.txt"}));
    run();
    EXPECT_TRUE(std::filesystem::exists(folder_.root / "notes.txt"));
    EXPECT_TRUE(std::filesystem::exists(folder_.node("kafka-0").root / "mine" / "diary"));
    EXPECT_FALSE(std::filesystem::exists(folder_.node("kafka-0").volume()));
    EXPECT_FALSE(std::filesystem::exists(folder_.record()));
}

TEST_F(Purge, RemovesLinksAndNotWhatTheyPointTo) {
    put(root_.path() / "outside" / "precious");
    std::filesystem::create_directory_symlink(root_.path() / "outside",
                                              folder_.node("kafka-0").volume() / "linked");
    run();
    EXPECT_TRUE(std::filesystem::exists(root_.path() / "outside" / "precious"));
}

// Log directories outside of the cluster's folder.
class PurgeOutside : public Purge {
  protected:
    std::filesystem::path disk_ = root_.path() / "disk one";

    // As a broker leaves it.
    void fill_disk(const std::string& cluster_id) const {
        put(disk_ / "meta.properties",
            "#\n#Sat Jan 31 09:00:00 UTC 2026\ncluster.id=" + cluster_id + "\nversion=0\n");
        put(disk_ / ".kafka_cleanshutdown");
        put(disk_ / "recovery-point-offset-checkpoint.tmp");
        put(disk_ / "orders-0" / "partition.metadata");
        put(disk_ / "orders-0" / "00000000000000000000.log");
    }
    void name_disk(const std::string& kept_id) const {
        document::Document document;
        document.kafka.storage_dirs = {"data", disk_};
        ASSERT_TRUE(write_cluster_document(folder_, document));
        if (!kept_id.empty()) {
            put(folder_.cluster_id(), kept_id + "\n");
        }
    }
    std::string reason() const {
        const auto list = list_purge(folder_, record_).value();
        return list.strangers.size() == 1 && list.strangers[0].path == disk_
                   ? list.strangers[0].reason
                   : "not one";
    }
    bool has_records() const {
        return std::filesystem::exists(disk_ / "orders-0" / "00000000000000000000.log") &&
               std::filesystem::exists(disk_ / "meta.properties");
    }
};

TEST_F(PurgeOutside, TakesOnlyKafkasFilesOfThisCluster) {
    fill_disk("own");
    name_disk("own");
    put(disk_ / "photos" / "cat.jpg");
    // Kafka took this folder for a partition.
    put(disk_ / "holiday-2019" / "cat.jpg");
    put(disk_ / "holiday-2019" / "leader-epoch-checkpoint");
    run();
    EXPECT_FALSE(std::filesystem::exists(disk_ / "orders-0"));
    EXPECT_FALSE(std::filesystem::exists(disk_ / "meta.properties"));
    EXPECT_FALSE(std::filesystem::exists(disk_ / "recovery-point-offset-checkpoint.tmp"));
    EXPECT_TRUE(std::filesystem::exists(disk_ / "photos" / "cat.jpg"));
    EXPECT_TRUE(std::filesystem::exists(disk_ / "holiday-2019" / "cat.jpg"));
    EXPECT_FALSE(std::filesystem::exists(folder_.root));
}

TEST_F(PurgeOutside, LeavesTheEmptyFolderWhichMayBeAMountPoint) {
    fill_disk("own");
    name_disk("own");
    run();
    EXPECT_TRUE(std::filesystem::is_empty(disk_));
}

TEST_F(PurgeOutside, TakesTheMetadataLog) {
    fill_disk("own");
    name_disk("own");
    put(disk_ / "bootstrap.checkpoint");
    for (const auto* file :
         {"quorum-state", "00000000000000000000.log", "00000000000000000000-0000000000.checkpoint",
          "00000000000000007200-00000000011234.checkpoint.part"}) {
        put(disk_ / "__cluster_metadata-0" / file);
    }
    run();
    EXPECT_TRUE(std::filesystem::is_empty(disk_));
}

TEST_F(PurgeOutside, LeavesTheRecordsOfAnotherKafka) {
    fill_disk("another");
    name_disk("own");
    EXPECT_THAT(reason(), HasSubstr("'another'"));
    run();
    EXPECT_TRUE(has_records());
    EXPECT_FALSE(std::filesystem::exists(folder_.root));
}

TEST_F(PurgeOutside, LeavesWhatNothingProvesToBeItsOwn) {
    fill_disk("");
    name_disk("");
    EXPECT_THAT(reason(), HasSubstr("ID is unknown"));
    put(folder_.cluster_id(), "own");
    EXPECT_THAT(reason(), HasSubstr("has cluster ID ''"));
    std::filesystem::remove(disk_ / "meta.properties");
    EXPECT_THAT(reason(), HasSubstr("no meta.properties"));
    run();
    EXPECT_TRUE(std::filesystem::exists(disk_ / "orders-0"));
}

TEST_F(PurgeOutside, NeverFollowsARenderedValue) {
    fill_disk("own");
    put(folder_.cluster_id(), "own");
    put(folder_.node("kafka-0").config() / "server.properties",
        "log.dirs=" + disk_.string() + "\n");
    run();
    EXPECT_TRUE(has_records());
}

// Else what is left could not be told from another Kafka's.
TEST_F(PurgeOutside, KeepsTheProofUntilAllElseIsGone) {
    fill_disk("own");
    name_disk("own");
    const auto doomed = list_purge(folder_, record_)->doomed;
    const auto at = [&](const std::filesystem::path& path) {
        return std::ranges::find(doomed, path) - doomed.begin();
    };
    const auto end = std::ssize(doomed);
    ASSERT_LT(at(folder_.cluster_id()), end);
    ASSERT_LT(at(disk_ / "meta.properties"), end);
    EXPECT_LT(at(disk_ / "orders-0"), at(disk_ / "meta.properties"));
    for (const auto& proof : {folder_.cluster_id(), folder_.document()}) {
        EXPECT_LT(at(disk_ / "meta.properties"), at(proof));
    }
}

// A purge that is broken off after any of its steps is finished by the next.
TEST_F(PurgeOutside, IsFinishedAfterABreakAtAnyStep) {
    const auto steps = [&] {
        fill_disk("own");
        name_disk("own");
        return list_purge(folder_, record_)->doomed.size();
    }();
    for (std::size_t broken_off = 0; broken_off <= steps; ++broken_off) {
        fill_disk("own");
        if (broken_off != 0) {
            SetUp();
        }
        name_disk("own");
        auto list = list_purge(folder_, record_).value();
        list.doomed.resize(broken_off);
        list.doomed.emplace_back("/proc/1/fd");  // cannot be deleted, not even by root
        ASSERT_FALSE(purge(folder_, record_, list, claims_, index_));
        run();
        EXPECT_FALSE(std::filesystem::exists(folder_.root)) << broken_off;
        EXPECT_TRUE(std::filesystem::is_empty(disk_)) << broken_off;
    }
}

TEST_F(PurgeOutside, TakesTheFolderOfADirectoryBesideTheNodes) {
    disk_ = folder_.root / "disk";
    fill_disk("own");
    name_disk("own");
    run();
    EXPECT_FALSE(std::filesystem::exists(folder_.root)) << "or the next `up` would refuse it";
}

TEST_F(PurgeOutside, RefusesWhereTheDocumentCannotBeRead) {
    put(folder_.document(), "kafka: [");
    const auto list = list_purge(folder_, record_);
    ASSERT_FALSE(list);
    EXPECT_THAT(list.error().message, HasSubstr("delete it"));
}

// Brokers of such a cluster took the two halves for two log directories.
TEST_F(PurgeOutside, LeavesAndNamesWhatACommaMadeOfItsPath) {
    disk_ = root_.path() / "half";
    fill_disk("own");
    ClusterFolder split{root_.path() / "half,other" / "demo"};
    std::filesystem::create_directories(split.root);
    ASSERT_TRUE(write_cluster_document(split, {}));
    put(split.cluster_id(), "own");
    ASSERT_TRUE(write_node(split, read_identity(folder_.node("kafka-0")).value()));
    const auto list = list_purge(split, record_);
    ASSERT_EQ(list->strangers.size(), 1U);
    EXPECT_EQ(list->strangers[0].path, disk_);
    EXPECT_THAT(list->strangers[0].reason, HasSubstr("comma"));
    EXPECT_THAT(list->doomed, Not(Contains(disk_ / "orders-0")));
}

TEST_F(Purge, MarksTheClusterBeforeItDeletes) {
    // A file in the place of a folder of ours cannot be read as a node, and the claims are gone:
    // whatever fails later, the mark is there.
    auto list = list_purge(folder_, record_).value();
    list.doomed = {"/proc/1/fd"};  // cannot be deleted, not even by root
    EXPECT_FALSE(purge(folder_, record_, list, claims_, index_));
    EXPECT_TRUE(read_record(folder_).value().purging);
    EXPECT_EQ(index_.list().value().size(), 1U);
}

TEST_F(Purge, FinishesABrokenOffPurge) {
    record_.purging = true;
    ASSERT_TRUE(write_record(folder_, record_));
    std::filesystem::remove_all(folder_.node("kafka-0").volume());
    run();
    EXPECT_FALSE(std::filesystem::exists(folder_.root));
}

}  // namespace
}  // namespace ballast::cli
