// Clusters without ZooKeeper: $BALLAST_KAFKA names the version, $BALLAST_CONTROLLERS how many nodes
// of their own keep the metadata, over TLS; 0: brokers do.
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <signal.h>

#include <cstdlib>
#include <filesystem>

#include "common/base/files.hpp"
#include "common/base/text.hpp"
#include "tests/integration/support/broken_machine.hpp"
#include "tests/integration/support/roll_fixture.hpp"

namespace ballast::test {
namespace {

using ::testing::HasSubstr;

std::string variable(const char* name, const char* fallback) {
    const char* const value = std::getenv(name);
    return value == nullptr ? fallback : value;
}

class Controllers : public RollFixture<Controllers> {
  protected:
    static inline std::string no_mounts;  // why this machine allows none
    static void SetUpTestSuite() {
        no_mounts = own_mounts();
        const auto document = std::filesystem::temp_directory_path() /
                              fmt::format("ballast-controllers-{}.yaml", ::getpid());
        ASSERT_TRUE(write_file_durably(
            document,
            fmt::format(
                "apiVersion: ballast/v1\nkafka: {{version: {}}}\n{}",
                variable("BALLAST_KAFKA", "4.4.0"),
                own_nodes() == 0
                    ? ""
                    : fmt::format("controllers: {{replicas: {}}}\ntls: {{replication: true}}\n",
                                  own_nodes()))));
        start_cluster("controllers", {"--file", document});
        std::filesystem::remove(document);
        EXPECT_TRUE(cluster().create_topic(kTopic, {"--partitions", "12"}));
    }
    static int own_nodes() { return std::atoi(variable("BALLAST_CONTROLLERS", "0").c_str()); }
    static std::string controller(int number) {
        return own_nodes() == 0 ? fmt::format("kafka-{}", number)
                                : fmt::format("controller-{}", 100 + number);
    }
    static std::string health() { return cluster().ballast("health").out; }
    static void expect_well() {
        EXPECT_TRUE(
            eventually([] { return cluster().ballast("health").exit_code == 0; }, Seconds{60}))
            << health();
    }
    static std::string run(const std::string& command, std::vector<std::string> words) {
        const auto done = cluster().ballast(command, std::move(words));
        EXPECT_EQ(done.exit_code, 0) << done.out << done.err;
        return done.out;
    }
};

TEST_F(Controllers, ARollOfAllNodesIsNotNoticedByClients) {
    roll_unnoticed(200, Seconds{400});
}

// The default tier runs this in place of the test above, which fails on a busy machine.
TEST_F(Controllers, ARollOfAllNodesLosesNoRecord) {
    roll_unnoticed(200, Seconds{400}, Latency::ignored);
}

TEST_F(Controllers, OneThatIsKilledComesBackAndNobodyElseStopsMeanwhile) {
    const auto before = jvms();
    ASSERT_TRUE(send_signal(faults().jvm(controller(0)), SIGKILL));
    ASSERT_TRUE(
        eventually([&] { return faults().jvm(controller(0)) != before.at(controller(0)); }));
    EXPECT_TRUE(faults().all_ready());
    for (const auto& [node, pid] : jvms()) {
        EXPECT_EQ(pid != before.at(node), node == controller(0)) << node;
    }
}

TEST_F(Controllers, WithoutTheirMajorityNothingIsStoppedAndTheRestGoesOnLater) {
    ASSERT_TRUE(faults().stop(controller(1)));
    ASSERT_TRUE(send_signal(faults().jvm(controller(2)), SIGSTOP));
    EXPECT_TRUE(eventually([] { return health().contains("CONTROLLERS_NO_MAJORITY"); }))
        << health();
    EXPECT_THAT(cluster().ballast("roll").exit_code, ::testing::AnyOf(3, 4));
    EXPECT_NE(cluster().ballast("may-stop", {controller(0)}).exit_code, 0);
    ASSERT_TRUE(send_signal(faults().jvm(controller(2)), SIGCONT));
    ASSERT_TRUE(faults().start(controller(1)));
    EXPECT_TRUE(faults().all_ready());
    expect_well();
}

// Its vote is bound to its disk.
TEST_F(Controllers, OneWithAnEmptyDiskGetsItsVoteBackByAReplacement) {
    const auto node = controller(1);
    ASSERT_TRUE(faults().stop(node));
    ASSERT_TRUE(eventually([] { return faults().all_in_sync() || own_nodes() == 0; }));
    std::filesystem::remove_all(faults().data(node));
    ASSERT_TRUE(faults().start(node));
    ASSERT_TRUE(faults().ready(node));
    EXPECT_TRUE(eventually([] { return health().contains("CONTROLLER_WITHOUT_VOTE"); }))
        << health();
    run("topic", {"create", "slow", "--partitions", "1", "--replication-factor", "1"});
    ASSERT_EQ(run_command({"sh", "-c",
                           "head -c 9000000 /dev/urandom | base64 -w 1000 | kcat -P -b $0 -t slow",
                           cluster().bootstrap()},
                          Seconds{60})
                  .exit_code,
              0);
    run("rebalance", {"--topic", "slow", "--replication-factor", "2", "--throttle", "50KB/s"});
    run("node", {"replace", node});
    EXPECT_THAT(health(), ::testing::AllOf(HasSubstr("REASSIGNING"),
                                           ::testing::Not(HasSubstr("CONTROLLER_WITHOUT_VOTE"))));
    run("operations", {"cancel", "--wait"});
    run("topic", {"delete", "slow", "--yes"});
    expect_well();
}

TEST_F(Controllers, HoldAVolumeThatIsNotTheirs) {
    const auto node = controller(2);
    const auto meta = faults().data(node) / "meta.properties";
    const auto own = read_file(meta).value();
    for (const auto& [key, code] : {std::pair{"node.id=", "BROKER_ID_MISMATCH"},
                                    {"cluster.id=", "CLUSTER_ID_MISMATCH"},
                                    {"", "NOT_FORMATTED"}}) {
        ASSERT_TRUE(faults().stop(node));
        ASSERT_TRUE(*key == '\0' ? std::filesystem::remove(meta)
                                 : replace_in(meta, key, std::string(key) + "7"));
        ASSERT_TRUE(faults().start(node));
        EXPECT_NE(faults().see(node, code), "");
        ASSERT_TRUE(faults().stop(node));
        ASSERT_TRUE(write_file_durably(meta, own));
    }
    ASSERT_TRUE(faults().start(node));
    expect_well();
}

TEST_F(Controllers, OnOwnNodesDoNotVoteByAnotherDirectoryId) {
    const auto node = controller(0);
    ASSERT_TRUE(faults().stop(node));
    ASSERT_TRUE(replace_in(faults().data(node) / "meta.properties",
                           "directory.id=", "directory.id=bm90LXRoZS1zYW1lLWRpcw\n#"));
    ASSERT_TRUE(faults().start(node));
    EXPECT_TRUE(eventually([] { return health().contains("CONTROLLER_WITHOUT_VOTE"); }))
        << health();
    ASSERT_TRUE(faults().ready(node));
    run("node", {"replace", node});
    expect_well();
}

TEST_F(Controllers, OnOwnNodesFeedDashboardsAndAlerts) {
    const auto checked = run_command(
        {"python3", "-B",
         std::filesystem::path(BALLAST_SOURCES) / "tests/integration/metrics/prometheus_check.py",
         binary_folder() / "ballast", cluster().name(), cluster().folder()},
        Seconds{300});
    EXPECT_EQ(checked.exit_code, 0) << checked.err;
}

TEST_F(Controllers, OnOwnNodesTakeANewAuthorityAfterARoll) {
    run("certificates", {"rotate", "--wait"});
    run("certificates", {"rotate", "--ca"});
    EXPECT_THAT(cluster().ballast("certificates", {"rotate", "--ca"}).err,
                HasSubstr("ballast roll"));
    roll_unnoticed(60, Seconds{400});
    run("certificates", {"rotate", "--ca", "--wait"});
    run("certificates", {"rotate", "--ca", "--wait", "--yes"});
    run("roll", {"--role", "controller", "--wait"});  // all connect anew
    expect_well();
}

TEST_F(Controllers, OnOwnNodesComeAndGoBesideClients) {
    const auto clients = start_judge(60);
    ASSERT_TRUE(clients);
    clients->disturb();
    for (const int count : {5, 1, 3}) {
        run("scale", {"controllers", std::to_string(count)});
        expect_well();
        const auto quorum = run("kafka", {"metadata-quorum", "describe", "--replication"});
        const auto followers = std::ranges::count_if(
            split(quorum, '\n'), [](std::string_view line) { return line.contains("Follower"); });
        EXPECT_EQ(followers, count - 1) << quorum;
    }
    expect_unnoticed(clients->finish(), kWaitForHandover);
}

TEST_F(Controllers, OnOwnNodesOutliveAFullDisk) {
    if (!no_mounts.empty()) {
        GTEST_SKIP() << no_mounts;
    }
    const auto node = controller(1);
    ASSERT_TRUE(faults().stop(node));
    const auto disk = Mounted::memory(faults().data(node), 2048);
    ASSERT_TRUE(disk && faults().start(node) && faults().ready(node));
    ASSERT_TRUE(eventually(
        [&] { return std::filesystem::exists(faults().data(node) / ".ballast-reserve"); }));
    const auto fill_until_exit = [&](const std::string& topic) {
        const auto before = faults().jvm(node);
        return disk->leave_free(0) && cluster().create_topic(topic, {"--partitions", "60"}) &&
               eventually([&] { return faults().jvm(node) != before; }, Seconds{90});
    };
    const auto clients = start_judge(60);
    ASSERT_TRUE(clients);
    clients->disturb();
    ASSERT_TRUE(fill_until_exit("more-metadata"));
    ASSERT_TRUE(faults().ready(node)) << "the reserve file makes room for one start";
    ASSERT_TRUE(fill_until_exit("even-more-metadata"));
    EXPECT_TRUE(eventually([&] { return cluster().node(node)["state"] == "HELD"; }));
    EXPECT_THAT(faults().see(node, "DISK_FULL"), HasSubstr("start with less ran out of space"))
        << cluster().node(node);
    EXPECT_NE(cluster().ballast("may-stop", {"kafka-0"}).exit_code, 0);
    disk->make_room();
    EXPECT_TRUE(faults().ready(node));
    expect_well();
    expect_unnoticed(clients->finish(), kWaitForHandover);
}

}  // namespace
}  // namespace ballast::test
