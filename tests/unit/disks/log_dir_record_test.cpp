#include "agent/node/log_dir_record.hpp"

#include "agent/facts/log_dir.hpp"
#include "agent/recovery/all_conditions.hpp"
#include "common/base/properties.hpp"
#include "common/cluster/partition_name.hpp"
#include "common/cluster/replication_password.hpp"
#include "tests/unit/preparation/support.hpp"

namespace ballast::agent {
namespace {

// A broker that is the only controller of its cluster.
class LogDirRecord : public test::PreparationTest {
  protected:
    void SetUp() override {
        PreparationTest::SetUp();
        inputs_.identity.zookeepers.clear();
        inputs_.identity.quorum = {.cluster_id = "GhMtEpXcQ0KXbs7ZqL1aPw",
                                   .controllers = {{1, inputs_.identity.address}},
                                   .brokers = {{1, inputs_.identity.address}}};
        test::put(replication_password(inputs_.folders), "0123abc\n");
    }

    std::filesystem::path dir(const std::string& name) const {
        return inputs_.folders.volume() / name;
    }
    std::filesystem::path record() const { return inputs_.folders.state() / "log_dirs.json"; }

    // The error's message; empty if the directories are accepted.
    std::string use(const std::string& dirs) {
        const auto file = disk_.path() / "cluster.yaml";
        test::put(file,
                  "apiVersion: ballast/v1\nzookeeper: {replicas: 0}\nkafka: {storage: {dirs: [" +
                      dirs + "]}}\n");
        const auto accepted = accept_document(inputs_.folders, file);
        return accepted ? "" : accepted.error().message;
    }

    void start_with(const std::string& dirs) {
        ASSERT_EQ(use(dirs), "");
        const auto prepared = prepare_start(inputs_);
        ASSERT_TRUE(prepared) << prepared.error().message;
    }

    // The reason for which the next start is held while no other broker can be asked.
    std::string guard() const {
        const auto document = load_accepted(inputs_.folders).value();
        StartFacts facts{.identity = inputs_.identity};
        for (const auto& path : log_dirs(document, paths_of(inputs_.folders, inputs_.identity))) {
            facts.dirs.push_back(look_at_log_dir(path, inputs_.folders.config()));
        }
        compare_with_record(inputs_.folders, document, facts.dirs);
        const auto verdict = kVolumeLost.before_start(facts);
        return verdict ? verdict->finding.reason : "";
    }

    std::string pinned() const {
        return parse_properties(
            read_file(inputs_.folders.config() / "server.properties").value())["metadata.log.dir"];
    }

    void fill(const std::string& folder) const { test::put(dir(folder) / "segment", ""); }
};

TEST_F(LogDirRecord, AnAddedDirectoryIsNewUntilTheNodeStartsWithIt) {
    start_with("data");
    fill("data/orders-0");
    for (const char* spelling : {"data, more", "more, ./data/", "data, more"}) {
        ASSERT_EQ(use(spelling), "");
        EXPECT_EQ(guard(), "") << spelling;
    }
    start_with("data, more");
    std::filesystem::remove_all(dir("more"));
    EXPECT_THAT(guard(), testing::HasSubstr("/more contains no partition logs"));
}

TEST_F(LogDirRecord, AddingADirectoryDoesNotHideALostOne) {
    start_with("data");
    std::filesystem::remove_all(dir("data"));
    ASSERT_EQ(use("more, data"), "");
    EXPECT_THAT(guard(), testing::HasSubstr("/data contains no partition logs"));
}

TEST_F(LogDirRecord, AVolumeWithoutAUsableRecordStaysGuardedAndCanGrow) {
    for (const char* content : {"", "{\"dirs\": []}", "\x01 damaged"}) {
        std::filesystem::remove_all(inputs_.folders.volume());
        start_with("data, second");
        fill("data/orders-0");
        fill("second/orders-1");
        std::filesystem::remove(record());
        if (*content != '\0') {
            test::put(record(), content);
        }
        ASSERT_EQ(use("data, second, third"), "");
        EXPECT_EQ(guard(), "");
        std::filesystem::remove(record());
        std::filesystem::remove_all(dir("second"));
        EXPECT_THAT(guard(), testing::HasSubstr("/second contains no partition logs"));
    }
}

TEST_F(LogDirRecord, NoDirectoryOfALostVolumeIsNew) {
    start_with("data");
    std::filesystem::remove_all(inputs_.folders.volume());
    ASSERT_EQ(use("data, more"), "");
    EXPECT_THAT(guard(), testing::HasSubstr("contains no partition logs"));
}

TEST_F(LogDirRecord, ADirectoryWithPartitionsOrMetadataCannotBeDropped) {
    start_with("data, more");
    fill("more/orders-1");
    fill("data/" + std::string(kMetadataLog));
    EXPECT_THAT(use("data"), testing::HasSubstr("contains the partition orders-1; add 'more'"));
    EXPECT_THAT(use("more"), testing::HasSubstr("contains the KRaft metadata log"));
    EXPECT_EQ(load_accepted(inputs_.folders)->kafka.storage_dirs.size(), 2U);
    EXPECT_EQ(use("data, " + dir("more").string()), "") << "the same directory";

    // As the check of an offered document does it.
    inputs_.document = load_accepted(inputs_.folders).value();
    inputs_.document->kafka.storage_dirs = {"data"};
    EXPECT_EQ(refusal(), "LOG_DIR_DROPPED");
}

TEST_F(LogDirRecord, AnEmptiedDirectoryCanBeDroppedButAMissingOneIsLost) {
    start_with("data, more");
    fill("data/orders-0");
    fill("more/orders-1.0123abc-delete");
    ASSERT_EQ(use("data"), "");
    EXPECT_EQ(guard(), "");
    std::filesystem::remove_all(dir("more"));
    EXPECT_THAT(guard(), testing::HasSubstr("/more contains no partition logs"));
}

TEST_F(LogDirRecord, TheMetadataLogStaysInItsDirectory) {
    inputs_.identity.birth = true;
    start_with("data");
    EXPECT_EQ(pinned(), dir("data"));
    start_with("more, data");
    EXPECT_EQ(pinned(), dir("data"));
    EXPECT_FALSE(std::filesystem::exists(dir("more") / kMetadataLog));

    inputs_.identity.birth = false;
    std::filesystem::remove(record());
    start_with("more, data");
    EXPECT_EQ(pinned(), dir("data")) << "found on the disk";
    std::filesystem::remove_all(dir("data"));
    start_with("more, data");
    EXPECT_EQ(pinned(), dir("data")) << "on the disk that replaces it";
}

}  // namespace
}  // namespace ballast::agent
