// min.insync.replicas, the defaults that follow the number of brokers, and removed brokers.
#include <fcntl.h>
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <signal.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>

#include "common/base/files.hpp"
#include "common/base/text.hpp"
#include "tests/integration/support/test_cluster.hpp"

namespace ballast::test {
namespace {

using ::testing::AllOf;
using ::testing::ContainsRegex;
using ::testing::HasSubstr;
using ::testing::Not;

class SizingCluster : public TestCluster {
  public:
    // `rest` are further top-level lines of the document.
    SizingCluster(const std::string& name, std::string version, std::string rest)
        : TestCluster(name), version_(std::move(version)), rest_(std::move(rest)) {}

    bool start(int brokers, const std::string& config = "",
               std::vector<std::string> flags = {}) const {
        const auto file = folder().parent_path() / "wanted.yaml";
        std::ofstream(file) << fmt::format(
            "apiVersion: ballast/v1\nkafka:\n  version: {}\n  replicas: {}\n  jvm: {{heap: "
            "256Mi}}\n"
            "  config: {{offsets.topic.num.partitions: 1{}}}\n{}",
            version_, brokers, config, rest_);
        flags.insert(flags.end(), {"--file", file.string(), "--timeout", "280s"});
        return up(std::move(flags)).exit_code == 0;
    }

    // Returns the output.
    std::string run(const std::string& command, std::vector<std::string> words = {},
                    int exit_code = 0) const {
        const auto outcome = ballast(command, std::move(words), Seconds{600});
        EXPECT_EQ(outcome.exit_code, exit_code) << command << ": " << outcome.out << outcome.err;
        return outcome.out;
    }

    std::string setting(const std::string& node, const std::string& key) const {
        return std::string(trim(ballast("config", {"get", node, key}).out));
    }
    std::string min_isr(const std::string& node = "kafka-0") const {
        return setting(node, "min.insync.replicas");
    }
    bool has_event(const std::string& text) const { return ballast("events").out.contains(text); }

    // Kafka counts fenced brokers that are still registered.
    bool accepts_replication_factor(int factor) const {
        return ballast("topic", {"create", fmt::format("factor-{}", factor), "--partitions", "1",
                                 "--replication-factor", std::to_string(factor)})
                   .exit_code == 0;
    }

    // As a version of Ballast that did not unregister it.
    void forget_last_broker(int brokers) const {
        run("down");
        std::filesystem::remove_all(node_folder(fmt::format("kafka-{}", brokers - 1)));
        const auto document = folder() / "cluster.yaml";
        EXPECT_EQ(
            run_command({"sed", "-i",
                         fmt::format("0,/replicas: {}/s//replicas: {}/", brokers, brokers - 1),
                         document})
                .exit_code,
            0);
        EXPECT_EQ(up().exit_code, 0);
    }

  private:
    std::string version_;
    std::string rest_;
};

TEST(SizingKRaft, ChangesMinIsrAlsoWithoutTheJournal) {
    const SizingCluster cluster("sizing-min-isr", "4.4.0", "");
    ASSERT_TRUE(cluster.start(2));
    cluster.run("drift");
    cluster.run("apply", {"--set", "kafka.config.min.insync.replicas=2", "--set",
                          "kafka.config.num.io.threads=9", "--wait"});
    EXPECT_EQ(cluster.min_isr(), "2");
    cluster.run("drift");

    // Without the journal, and with one key changed and the other removed.
    cluster.run("down");
    for (const auto* const file : {"operations.db", "operations.db-wal", "operations.db-shm"}) {
        std::filesystem::remove(cluster.folder() / "coordinator" / file);
    }
    ASSERT_FALSE(cluster.start(2, ", num.io.threads: 10"))
        << "a lower min ISR needs a confirmation";
    ASSERT_TRUE(cluster.start(2, ", num.io.threads: 10", {"--accept-loss"}));
    EXPECT_TRUE(eventually([&] { return cluster.min_isr() == "1"; }));
    EXPECT_TRUE(eventually([&] { return cluster.setting("kafka-0", "num.io.threads") == "10"; }));
    cluster.run("drift");
}

void sizing_interrupt_scale(const SizingCluster& cluster) {
    const auto scale = start_command(cluster.command_line("scale", {"kafka", "3"}));
    ASSERT_TRUE(
        eventually([&] { return cluster.ballast("top").out.contains("kafka-2"); }, Seconds{200}));
    send_signal(scale, SIGINT);
    EXPECT_EQ(wait_command(scale, Seconds{200}), 1);
    EXPECT_THAT(cluster.run("operations", {"list"}), ContainsRegex("scale-[0-9]+ +RUNNING"));
}

// A frozen ballast-init delays the stop of kafka-2, so that a topic can be created after the
// broker was emptied.
void sizing_scale_in_beside_a_new_topic(const SizingCluster& cluster) {
    const auto jvm = fmt::format("/proc/{}", cluster.node("kafka-2")["pid"].asInt());
    // Nobody reads the broker's output meanwhile, and a cordon makes it log its whole
    // configuration.
    const int output = ::open((jvm + "/fd/1").c_str(), O_WRONLY | O_CLOEXEC);
    EXPECT_GT(::fcntl(output, F_SETPIPE_SZ, 1024 * 1024), 0);
    ::close(output);
    const auto stat = read_file(jvm + "/stat");
    ASSERT_TRUE(stat);
    const auto init = static_cast<pid_t>(parse_integer(split(*stat, ' ').at(3)).value_or(0));
    ASSERT_TRUE(send_signal(init, SIGSTOP));
    const auto scale = start_command(cluster.command_line("scale", {"kafka", "2"}));
    EXPECT_TRUE(
        eventually([&] { return cluster.node("kafka-2")["state"] == "DRAINING"; }, Seconds{120}));
    EXPECT_TRUE(cluster.create_topic("late", {"--partitions", "3", "--replication-factor", "1",
                                              "--config", "min.insync.replicas=1"}));
    send_signal(init, SIGCONT);
    EXPECT_EQ(wait_command(scale, Seconds{400}), 1) << "no broker can restart beside that topic";
    EXPECT_FALSE(std::filesystem::exists(cluster.node_folder("kafka-2")));
    for (const auto* const partition : {"late-0", "late-1", "late-2"}) {
        const auto has = [&](const char* node) {
            return std::filesystem::exists(cluster.node_folder(node) / "volume/data" / partition);
        };
        EXPECT_TRUE(has("kafka-0") || has("kafka-1")) << partition;
    }
    cluster.run("topic", {"delete", "late", "--yes"});
}

TEST(SizingKRaft, OwnsMinIsrAndScalesOutAndIn) {
    const SizingCluster cluster("sizing-kraft", "4.4.0", "");
    ASSERT_TRUE(cluster.start(1));
    EXPECT_EQ(cluster.setting("kafka-0", "share.coordinator.state.topic.replication.factor"), "1");
    const auto refused = cluster.ballast("apply", {"--set", "kafka.config.min.insync.replicas=2"});
    EXPECT_EQ(refused.exit_code, 2);
    EXPECT_THAT(refused.err, HasSubstr("is more than the 1 replica"));

    ASSERT_TRUE(cluster.create_topic("old", {"--partitions", "1"}));
    ASSERT_NO_FATAL_FAILURE(sizing_interrupt_scale(cluster));
    // The only controller cannot restart with the new defaults.
    EXPECT_THAT(cluster.run("scale", {"kafka", "3", "--wait"}, 1),
                AllOf(HasSubstr("continuing scale-"), HasSubstr("ballast roll --node kafka-0"),
                      HasSubstr("block writes to old")));
    EXPECT_TRUE(cluster.all_ready());
    EXPECT_EQ(cluster.min_isr("kafka-2"), "1");
    ASSERT_TRUE(cluster.create_topic("new", {"--partitions", "1"}));
    EXPECT_THAT(cluster.run("topic", {"describe", "new"}), HasSubstr("factor 3"));
    cluster.run("rebalance", {"--topic", "old", "--replication-factor", "3", "--wait"});
    EXPECT_TRUE(eventually([&] { return cluster.min_isr() == "2"; }));
    cluster.run("drift");

    cluster.run("topic", {"delete", "old", "--yes"});
    cluster.run("topic", {"delete", "new", "--yes"});
    ASSERT_NO_FATAL_FAILURE(sizing_scale_in_beside_a_new_topic(cluster));
    EXPECT_FALSE(cluster.accepts_replication_factor(3));
    EXPECT_EQ(cluster.min_isr("kafka-1"), "1");

    cluster.forget_last_broker(2);
    EXPECT_TRUE(eventually([&] { return cluster.has_event("unregistered broker 1"); }));
    EXPECT_FALSE(cluster.accepts_replication_factor(2));
}

// Kafka 3.9 cannot list fenced brokers.
TEST(SizingKRaft, UnregistersOnKafka39AndFinalizesWithEligibleLeaders) {
    const SizingCluster cluster("sizing-39", "3.9.2", "zookeeper: {replicas: 0}\n");
    ASSERT_TRUE(cluster.start(2));
    cluster.forget_last_broker(2);
    EXPECT_TRUE(eventually([&] { return cluster.has_event("unregistered broker 1"); }));
    EXPECT_FALSE(cluster.accepts_replication_factor(2));

    // Its registration would block this.
    cluster.run("down");
    cluster.run("up", {"--kafka", "4.4.0"});
    cluster.run("upgrade", {"finalize", "--eligible-leaders", "--yes"});
    cluster.run("drift");
    // The only controller cannot restart with the new defaults.
    EXPECT_THAT(cluster.run("scale", {"kafka", "2", "--wait"}, 1),
                HasSubstr("ballast roll --node kafka-0"));
    cluster.run("apply", {"--set", "kafka.config.min.insync.replicas=2", "--wait"});
    EXPECT_EQ(cluster.min_isr(), "2");
}

TEST(SizingZooKeeper, FromTwoBrokersToThreeAnyOneMayStop) {
    const SizingCluster cluster("sizing-zk", "3.9.2", "zookeeper: {replicas: 1}\n");
    ASSERT_TRUE(cluster.start(2));
    ASSERT_TRUE(cluster.create_topic("old", {"--partitions", "3"}));
    EXPECT_THAT(cluster.run("apply", {"--set", "kafka.replicas=3", "--wait"}),
                AllOf(HasSubstr("block writes to old"), Not(HasSubstr("ballast roll"))));
    for (const auto* const node : {"kafka-0", "kafka-1", "kafka-2"}) {
        EXPECT_EQ(cluster.setting(node, "default.replication.factor"), "3") << node;
        EXPECT_EQ(cluster.min_isr(node), "1") << node;
        EXPECT_TRUE(eventually([&] { return cluster.ballast("may-stop", {node}).exit_code == 0; }))
            << node;
    }
    cluster.run("drift");
    cluster.run("rebalance", {"--topic", "old", "--replication-factor", "3", "--wait"});
    EXPECT_TRUE(eventually([&] { return cluster.min_isr() == "2"; }));
    EXPECT_THAT(cluster.run("config", {"explain", "kafka-0", "min.insync.replicas"}),
                HasSubstr("server.properties"));
}

TEST(SizingZooKeeper, ScaleToTheSameNumberLeavesAnEmptyBrokerEmpty) {
    const SizingCluster cluster("sizing-same", "3.9.2", "zookeeper: {replicas: 1}\n");
    ASSERT_TRUE(cluster.start(1));
    ASSERT_TRUE(cluster.create_topic("old", {"--partitions", "4"}));
    cluster.run("scale", {"kafka", "2", "--no-rebalance"}, 1);  // kafka-0 cannot restart.
    EXPECT_THAT(cluster.run("scale", {"kafka", "2"}), HasSubstr("already has 2 brokers"));
    EXPECT_THAT(cluster.run("operations", {"list", "-o", "json"}), Not(HasSubstr("rebalance-")));
}

}  // namespace
}  // namespace ballast::test
