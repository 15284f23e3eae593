// Log directories, lost disks and the order of stopping, on Kafka 4.
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <signal.h>

#include <filesystem>
#include <future>

#include "common/base/files.hpp"
#include "common/base/process_identity.hpp"
#include "tests/integration/support/fault_cluster.hpp"
#include "tests/integration/support/records.hpp"
#include "tests/integration/support/test_cluster.hpp"

namespace ballast::test {
namespace {

namespace fs = std::filesystem;
using ::testing::HasSubstr;

class DisksCluster : public TestCluster {
  public:
    DisksCluster(std::string name, int brokers, int controllers = 0)
        : TestCluster(std::move(name)), brokers_(brokers), controllers_(controllers) {}

    Outcome up_with(const std::string& dirs) const {
        const auto file = folder().parent_path() / "disks.yaml";
        EXPECT_TRUE(write_file_durably(
            file, fmt::format("apiVersion: ballast/v1\nkafka:\n  version: 4.4.0\n  replicas: {}\n"
                              "  jvm: {{heap: 256Mi}}\n  storage: {{dirs: [{}]}}\n"
                              "  config: {{offsets.topic.num.partitions: 1}}\n"
                              "controllers: {{replicas: {}}}\n",
                              brokers_, dirs, controllers_)));
        return up({"--file", file, "--timeout", "280s"});
    }

    fs::path dir(const std::string& broker, const char* name) const {
        return node_folder(broker) / "volume" / name;
    }

    // Everything that it printed.
    std::string expect(int exit_code, const std::string& command,
                       std::vector<std::string> arguments) const {
        const auto outcome = ballast(command, std::move(arguments));
        EXPECT_EQ(outcome.exit_code, exit_code) << command << ": " << outcome.out << outcome.err;
        return outcome.out + outcome.err;
    }

  private:
    int brokers_;
    int controllers_;
};

TEST(Disks, ASingleBrokerGetsMoreDirectoriesAndAnotherMetadataDisk) {
    const DisksCluster cluster("disks-single", 1);
    ASSERT_EQ(cluster.up_with("data").exit_code, 0);
    ASSERT_TRUE(cluster.create_topic("orders", {"--partitions", "4"}));
    const auto written = produce(cluster.bootstrap(), "orders", "a", 100);
    ASSERT_EQ(written.size(), 100U);

    cluster.expect(
        0, "apply",
        {"--set", "kafka.storage.dirs=[more, data]", "--allow-unavailable", "--yes", "--wait"});
    EXPECT_THAT(cluster.expect(0, "rebalance", {"--empty", "data", "--dry-run"}),
                HasSubstr("metadata log"));
    EXPECT_THAT(cluster.expect(4, "rebalance", {"--empty", "data"}), HasSubstr("cp -a"));
    EXPECT_TRUE(fs::exists(cluster.dir("kafka-0", "more") / "orders-0"));

    // The way that the message names.
    const auto data = cluster.dir("kafka-0", "data");
    const auto old_disk = cluster.folder().parent_path() / "old-disk";
    cluster.expect(0, "node", {"stop", "kafka-0", "--force"});
    fs::rename(data, old_disk);
    ASSERT_EQ(run_command({"cp", "-a", old_disk, data}).exit_code, 0);
    cluster.expect(0, "node", {"start", "kafka-0"});
    cluster.expect(0, "rebalance", {"--empty", "more"});

    cluster.expect(0, "down", {});
    ASSERT_EQ(cluster.up_with("third, more, data").exit_code, 0);
    EXPECT_THAT(lost_for_good(cluster.bootstrap(), "orders", written), testing::IsEmpty());

    cluster.expect(0, "node", {"stop", "kafka-0", "--force"});
    fs::remove_all(cluster.dir("kafka-0", "third"));
    EXPECT_THAT(cluster.expect(1, "node", {"start", "kafka-0"}), HasSubstr("START_GUARD_BLIND"));
}

TEST(Disks, AStaleReplicaLeadsOnlyOnceEveryOfflineOneIsGivenUp) {
    const DisksCluster cluster("disks-replace", 3, 1);
    ASSERT_EQ(cluster.up_with("data").exit_code, 0);
    ASSERT_TRUE(cluster.create_topic("orders", {"--partitions", "1"}));
    ASSERT_TRUE(cluster.create_topic("single", {"--partitions", "3", "--replication-factor", "1"}));
    const auto written = produce(cluster.bootstrap(), "orders", "a", 20);
    ASSERT_EQ(written.size(), 20U);

    // kafka-0 falls behind, kafka-1 and kafka-2 stay eligible, and the ISR is empty.
    cluster.expect(0, "node", {"stop", "kafka-0", "--force"});
    ASSERT_EQ(produce(cluster.bootstrap(), "orders", "b", 20).size(), 20U);
    EXPECT_THAT(cluster.expect(4, "node", {"stop", "kafka-1"}), HasSubstr("UNDER_MIN_ISR"));
    cluster.expect(0, "node", {"stop", "kafka-1", "--force"});
    cluster.expect(0, "node", {"stop", "kafka-2", "--force"});
    cluster.expect(0, "node", {"start", "kafka-0"});

    fs::remove_all(cluster.dir("kafka-2", "data"));
    EXPECT_THAT(cluster.expect(4, "node", {"replace", "kafka-2", "--accept-loss", "--yes"}),
                HasSubstr("--accept-loss --also-lost kafka-1"));
    EXPECT_THAT(cluster.expect(4, "node", {"replace", "kafka-2", "--also-lost", "kafka-1"}),
                HasSubstr("records would be lost"));
    cluster.expect(0, "node",
                   {"replace", "kafka-2", "--accept-loss", "--also-lost", "kafka-1", "--yes"});
    // Its disk is intact, so its partition of "single" is no loss.
    cluster.expect(0, "node", {"replace", "kafka-1"});
    EXPECT_THAT(lost_for_good(cluster.bootstrap(), "orders", written), testing::IsEmpty());
    EXPECT_EQ(produce(cluster.bootstrap(), "single", "c", 30).size(), 30U);
}

TEST(Disks, DownDoesNotLeaveASlowCombinedNodeWithoutAQuorum) {
    const DisksCluster cluster("disks-down", 3);
    ASSERT_EQ(cluster.up_with("data").exit_code, 0);
    const pid_t slow = cluster.node("kafka-2")["pid"].asInt();
    ASSERT_TRUE(send_signal(slow, SIGSTOP));
    // Kafka itself gives up on the quorum after five minutes.
    auto down =
        std::async(std::launch::async, [&] { return cluster.ballast("down", {}, Seconds{240}); });
    const auto has_stopped = [&](const char* broker) {
        return fs::exists(cluster.node_folder(broker) / "run" / "controller-only.log");
    };
    // One of the others may have lost the race too.
    EXPECT_TRUE(
        eventually([&] { return has_stopped("kafka-0") || has_stopped("kafka-1"); }, Seconds{120}));
    EXPECT_TRUE(send_signal(slow, SIGCONT));
    const auto outcome = down.get();
    ASSERT_EQ(outcome.exit_code, 0) << outcome.out << outcome.err;
    for (const char* broker : {"kafka-0", "kafka-1", "kafka-2"}) {
        EXPECT_TRUE(fs::exists(cluster.dir(broker, "data") / ".kafka_cleanshutdown")) << broker;
    }
    EXPECT_EQ(cluster.up_with("data, more").exit_code, 0);
}

// The last pods or hosts to stop find no quorum. Kafka itself would wait for five minutes.
TEST(Disks, BrokersThatAreToldToStopWithoutAQuorumCloseTheirLogs) {
    const DisksCluster cluster("disks-last", 4);
    ASSERT_EQ(cluster.up_with("data").exit_code, 0);
    // Three of them are controllers, so the last two have no quorum. kafka-3 is a broker only.
    for (const std::string broker : {"kafka-0", "kafka-1", "kafka-2", "kafka-3"}) {
        const pid_t init = read_json(cluster.node_folder(broker) / "run/init.json")["pid"].asInt();
        ASSERT_TRUE(send_signal(init, SIGTERM));
        ASSERT_TRUE(eventually([&] { return !identify_process(init); })) << broker;
        EXPECT_TRUE(fs::exists(cluster.dir(broker, "data") / ".kafka_cleanshutdown")) << broker;
    }
    EXPECT_THAT(cluster.expect(0, "events", {"kafka-3"}), HasSubstr("stops without its approval"));
    EXPECT_EQ(cluster.up_with("data").exit_code, 0);
}

// As when all machines shut down, or after `helm uninstall`: no coordinator answers any more.
TEST(Disks, ACombinedNodeThatIsToldToStopOutlastsTheOtherBroker) {
    const DisksCluster cluster("disks-depart", 2);
    ASSERT_EQ(cluster.up_with("data").exit_code, 0);
    const auto folder = cluster.node_folder("kafka-0");
    const auto report = [&] { return cluster.ask_agent("kafka-0", "/v1/node"); };
    const auto before = report();
    // No coordinator listens on the broker's own address. The next agent reads the file.
    ASSERT_TRUE(write_file_durably(
        folder / "nodes.json",
        fmt::format(R"({{"schema":1,"cluster":"{0}","coordinator":"{1}","nodes":[)"
                    R"({{"name":"kafka-0","role":"kafka","id":0,"address":"{1}"}}]}})",
                    cluster.name(), before["address"].asString())));
    ASSERT_TRUE(send_signal(before["agent_pid"].asInt(), SIGKILL));
    ASSERT_TRUE(eventually([&] {
        const auto now = report();
        return now["agent_pid"] != before["agent_pid"] && now["ready"].asBool();
    }));

    ASSERT_TRUE(send_signal(read_json(folder / "run" / "init.json")["pid"].asInt(), SIGTERM));
    const auto is_stopping = [&] { return report()["state"] != "SERVING"; };
    EXPECT_FALSE(eventually(is_stopping, Seconds{30})) << "a broker alone waits for 20 s";
    cluster.expect(0, "node", {"stop", "kafka-1", "--force"});
    EXPECT_TRUE(eventually(is_stopping, Seconds{30}));
    fs::remove(folder / "nodes.json");
}

}  // namespace
}  // namespace ballast::test
