// Another version of Kafka for a cluster that runs: there, back, there again, and for good.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "common/base/files.hpp"
#include "common/judge/judge.hpp"
#include "tests/integration/support/fault_fixture.hpp"
#include "tests/integration/support/unnoticed.hpp"

namespace ballast::test {
namespace {

using ::testing::HasSubstr;

class Upgrade : public FaultFixture<Upgrade> {
  protected:
    static void SetUpTestSuite() {
        std::string folder = "/tmp/ballast-upgrade-XXXXXX";
        ASSERT_NE(::mkdtemp(folder.data()), nullptr);
        const auto document = std::filesystem::path(folder) / "cluster.yaml";
        ASSERT_TRUE(write_file_durably(
            document, "apiVersion: ballast/v1\nname: upgrade\nkafka: {version: 3.7.2}\n"));
        start_cluster("upgrade", {"--zookeepers", "1", "--file", document});
        std::filesystem::remove_all(folder);
    }
    static void expect_done(const std::string& command, const std::vector<std::string>& words) {
        const auto outcome = cluster().ballast(command, words);
        EXPECT_EQ(outcome.exit_code, 0) << outcome.out << outcome.err;
    }
    static void expect_version(const std::string& version) {
        for (const auto* node : {"kafka-0", "kafka-1", "kafka-2"}) {
            const auto words = command_line(faults().jvm(node));
            EXPECT_THAT(words, HasSubstr("kafka_2.13-" + version + ".jar")) << node;
        }
    }

  private:
    static std::string command_line(pid_t pid) {
        return read_file("/proc/" + std::to_string(pid) + "/cmdline").value_or("");
    }
};

TEST_F(Upgrade, HasAWayBackUntilItIsFinalAndClientsGoOn) {
    const auto missing = cluster().ballast("upgrade", {"--to", "3.9.99", "--wait"});
    EXPECT_EQ(missing.exit_code, 1);
    EXPECT_THAT(missing.err, HasSubstr("Kafka 3.9.99 is not installed on this host"));
    expect_version("3.7.2");
    const SystemClock clock;
    const auto load = judge::Judge::start(
        clock, {.bootstrap = cluster().bootstrap(), .topic = "kept", .records_per_second = 6 * 20});
    ASSERT_TRUE(load) << load.error().message;
    (*load)->disturb();

    expect_done("upgrade", {"--to", "3.8.1", "--wait"});
    expect_version("3.8.1");
    expect_done("upgrade", {"revert", "--wait"});
    expect_version("3.7.2");
    expect_done("upgrade", {"--to", "3.8.1", "--wait"});
    expect_done("upgrade", {"--to", "3.9.2", "--wait"});
    expect_version("3.9.2");
    expect_done("operations", {"rollback"});
    expect_done("operations", {"watch"});
    expect_version("3.8.1");
    expect_done("upgrade", {"--to", "3.9.2", "--wait"});
    expect_done("upgrade", {"finalize", "--yes", "--wait"});
    expect_version("3.9.2");
    const auto back = cluster().ballast("upgrade", {"--to", "3.8.1"});
    EXPECT_EQ(back.exit_code, 4) << back.out << back.err;
    EXPECT_THAT(back.err, HasSubstr("cannot be rolled back"));

    expect_unnoticed((*load)->finish(), kWaitForHandover);
    EXPECT_TRUE(faults().lost().empty());
}

}  // namespace
}  // namespace ballast::test
