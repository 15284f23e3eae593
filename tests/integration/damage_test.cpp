// Damaged files of a real broker, and the advice that Ballast gives for them.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>

#include "common/base/files.hpp"
#include "tests/integration/support/broken_machine.hpp"
#include "tests/integration/support/fault_fixture.hpp"
#include "tests/integration/support/records.hpp"

namespace ballast::test {
namespace {

namespace fs = std::filesystem;

using ::testing::HasSubstr;
using ::testing::IsEmpty;

class Damage : public FaultFixture<Damage> {
  protected:
    static void SetUpTestSuite() {
        start_cluster("damage", {"--brokers", "2", "--zookeepers", "1"});
    }
    static fs::path data() { return faults().data("kafka-0"); }
    // As a power loss leaves files whose content was not on the disk yet.
    static bool damage(const std::vector<fs::path>& files) {
        std::error_code ignored;
        fs::remove(data() / ".kafka_cleanshutdown", ignored);
        return std::ranges::all_of(files, [](const fs::path& file) {
            return write_file_durably(file, std::string(20, '\0')).has_value();
        });
    }
    static bool move_out(const fs::path& path) {
        const auto aside = data().parent_path() / "aside";
        std::error_code error;
        fs::create_directories(aside, error);
        fs::rename(path, aside / path.filename(), error);
        return !error;
    }
    // Held after one end, with every file.
    static void expect_held(const std::vector<fs::path>& files, int restarts) {
        const auto reason = faults().see("kafka-0", "CHECKPOINT_DAMAGED", Seconds{120});
        for (const auto& file : files) {
            EXPECT_THAT(reason, HasSubstr(file.string()));
        }
        const auto node = cluster().node("kafka-0");
        EXPECT_EQ(node["state"], "HELD");
        EXPECT_EQ(node["restarts"].asInt(), restarts);
    }
};

TEST_F(Damage, OfAPartitionThatAnotherBrokerLeadsIsMendedByItsCopy) {
    const auto restarts = cluster().node("kafka-0")["restarts"].asInt();
    const auto partition = data() / "kept-0";
    ASSERT_TRUE(faults().stop("kafka-0"));
    ASSERT_TRUE(damage({partition / "leader-epoch-checkpoint"}));
    ASSERT_TRUE(faults().start("kafka-0"));
    expect_held({partition / "leader-epoch-checkpoint"}, restarts);
    EXPECT_THAT(shown(cluster(), "kafka-0")["next_step"].asString(),
                HasSubstr("`ballast node replace-replica kafka-0 kept-0`"));
    const auto replaced = cluster().ballast("node", {"replace-replica", "kafka-0", "kept-0"});
    ASSERT_EQ(replaced.exit_code, 0) << replaced.out << replaced.err;
    EXPECT_TRUE(faults().ready("kafka-0"));
    EXPECT_TRUE(eventually([] { return faults().all_in_sync(); }, Seconds{60}));
}

TEST_F(Damage, OfALogDirAndOfALoneReplicaIsMendedWithoutTheFiles) {
    ASSERT_TRUE(cluster().create_topic("lone", {"--partitions", "2", "--replication-factor", "1"}));
    const auto kept = produce(cluster().bootstrap(), "lone", "lone", 100);
    ASSERT_EQ(kept.size(), 100U);
    const auto restarts = cluster().node("kafka-0")["restarts"].asInt();
    const auto lone = data() / (fs::exists(data() / "lone-0") ? "lone-0" : "lone-1");
    const std::vector<fs::path> files{data() / "recovery-point-offset-checkpoint",
                                      data() / "log-start-offset-checkpoint",
                                      data() / "replication-offset-checkpoint",
                                      data() / "cleaner-offset-checkpoint",
                                      lone / "leader-epoch-checkpoint",
                                      lone / "partition.metadata"};
    ASSERT_TRUE(faults().stop("kafka-0"));
    ASSERT_TRUE(damage(files));
    ASSERT_TRUE(faults().start("kafka-0"));
    expect_held(files, restarts);
    for (const auto& file : files) {
        ASSERT_TRUE(move_out(file));
    }
    ASSERT_TRUE(faults().start("kafka-0"));
    EXPECT_TRUE(faults().ready("kafka-0"));
    EXPECT_THAT(lost_for_good(cluster().bootstrap(), "lone", kept), IsEmpty());
}

// As a full disk leaves it. Nobody else has a copy of this server's data.
TEST_F(Damage, OfTheOnlyZooKeeperServersNewestLogCostsNothing) {
    const auto data = faults().data("zookeeper-1");
    const auto empty = data / "version-2" / "log.f00000001";
    ASSERT_TRUE(faults().stop("zookeeper-1"));
    ASSERT_TRUE(write_file_durably(empty, ""));
    ASSERT_TRUE(faults().start("zookeeper-1"));
    EXPECT_TRUE(faults().ready("zookeeper-1"));
    EXPECT_THAT(faults().events("zookeeper-1"), HasSubstr("ZOOKEEPER_EMPTY_LOG"));
    EXPECT_FALSE(fs::exists(empty));
    EXPECT_TRUE(fs::exists(data / "version-2"));
}

}  // namespace
}  // namespace ballast::test
