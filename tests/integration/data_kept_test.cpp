// What `down` and `down --purge` may never cost: records that are not theirs to delete, and those
// of a cluster whose folder a new one would be refused.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <stdlib.h>

#include "common/base/files.hpp"
#include "tests/integration/support/records.hpp"
#include "tests/integration/support/test_cluster.hpp"

namespace ballast::test {
namespace {

using ::testing::HasSubstr;
using ::testing::IsEmpty;

class DataKept : public ::testing::Test {
  protected:
    std::string root_ = "/tmp/ballast-kept-XXXXXX";
    std::filesystem::path disk_;
    std::filesystem::path document_;

    void SetUp() override {
        ASSERT_NE(::mkdtemp(root_.data()), nullptr);
        disk_ = std::filesystem::path(root_) / "disk";
        document_ = std::filesystem::path(root_) / "cluster.yaml";
        ASSERT_TRUE(write_file_durably(
            document_,
            "apiVersion: ballast/v1\nname: kept\nkafka:\n  replicas: 1\n  storage: {dirs: [data, " +
                disk_.string() + "]}\nzookeeper: {replicas: 1}\n"));
    }
    void TearDown() override { std::filesystem::remove_all(root_); }

    // A topic with partitions in every log directory.
    static std::vector<std::string> write_records(const TestCluster& cluster) {
        EXPECT_TRUE(cluster.create_topic("orders", {"--partitions", "9"}));
        auto written = produce(cluster.bootstrap(), "orders", "kept", 300);
        EXPECT_EQ(written.size(), 300U);
        return written;
    }
    // As clusters of versions that did not keep it.
    static void forget_cluster_id(const TestCluster& cluster) {
        EXPECT_TRUE(std::filesystem::remove(cluster.folder() / "cluster-id"));
    }
};

TEST_F(DataKept, PurgeTakesItsOwnRecordsOutsideAndNobodyElses) {
    const TestCluster cluster("kept");
    ASSERT_EQ(cluster.up({"--file", document_}).exit_code, 0);
    write_records(cluster);
    ASSERT_TRUE(std::filesystem::exists(disk_ / "meta.properties"));
    ASSERT_EQ(cluster.down().exit_code, 0);
    forget_cluster_id(cluster);
    const auto purged = cluster.down({"--purge", "--yes"});
    ASSERT_EQ(purged.exit_code, 0) << purged.err;
    EXPECT_TRUE(std::filesystem::is_empty(disk_)) << purged.err;

    ASSERT_EQ(cluster.up({"--file", document_}).exit_code, 0) << "in a row";
    ASSERT_EQ(cluster.down().exit_code, 0);
    ASSERT_TRUE(write_file_durably(disk_ / "meta.properties",
                                   "version=0\nbroker.id=0\ncluster.id=AAAAAAAAAAAAAAAAAAAAAA\n"));
    ASSERT_TRUE(make_folders(disk_ / "orders-0"));
    ASSERT_TRUE(write_file_durably(disk_ / "orders-0" / "00000000000000000000.log", "records"));
    const auto left = cluster.down({"--purge", "--yes"});
    EXPECT_EQ(left.exit_code, 0) << left.err;
    EXPECT_THAT(left.err, HasSubstr("not deleted: " + disk_.string()));
    EXPECT_EQ(read_file(disk_ / "orders-0" / "00000000000000000000.log").value_or(""), "records");

    const auto refused = cluster.ballast("up", {"--file", document_});
    EXPECT_EQ(refused.exit_code, 4);
    EXPECT_THAT(refused.err, HasSubstr("another Kafka"));
    EXPECT_FALSE(std::filesystem::exists(cluster.folder()));
}

// Its broker writes to ROOT/half and to a folder below its own: log.dirs is a list.
TEST_F(DataKept, AClusterWhosePathHasACommaKeepsItsRecords) {
    const auto folder = root_ + "/half,other";
    ASSERT_TRUE(make_folders(folder));
    ASSERT_EQ(::setenv("TMPDIR", folder.c_str(), 1), 0);
    {
        const TestCluster cluster("kept");
        ::unsetenv("TMPDIR");
        EXPECT_EQ(cluster.ballast("up", {"--file", document_}).exit_code, 4) << "a new one";
        // What earlier versions wrote there.
        ASSERT_TRUE(make_folders(cluster.folder()));
        std::filesystem::copy_file(document_, cluster.folder() / "cluster.yaml");
        ASSERT_TRUE(
            write_file_durably(cluster.folder() / "cluster.json",
                               R"({"name":"kept","created":"2026-01-31T09:00:00Z","block":0,)"
                               R"("kafka_home":"","java_home":"","born":false})"));
        const auto up = cluster.up();
        ASSERT_EQ(up.exit_code, 0);
        EXPECT_THAT(up.err, HasSubstr("two log directories"));
        const auto written = write_records(cluster);
        ASSERT_TRUE(std::filesystem::exists(root_ + "/half/meta.properties"));
        ASSERT_EQ(cluster.down().exit_code, 0);
        ASSERT_EQ(cluster.up().exit_code, 0);
        EXPECT_THAT(lost_for_good(cluster.bootstrap(), "orders", written), IsEmpty());
        const auto purged = cluster.down({"--purge", "--yes"});
        EXPECT_EQ(purged.exit_code, 0) << purged.err;
        EXPECT_THAT(purged.err, HasSubstr("not deleted: " + root_ + "/half"));
        EXPECT_TRUE(std::filesystem::exists(root_ + "/half/meta.properties"));
    }
}

}  // namespace
}  // namespace ballast::test
