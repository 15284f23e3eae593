// More brokers and fewer, with records on their disks and clients at work: nobody notices, no
// replica is where it should not be, and no limit stays behind.
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <signal.h>

#include <future>
#include <set>

#include "common/base/json.hpp"
#include "common/base/text.hpp"
#include "tests/integration/support/roll_fixture.hpp"

namespace ballast::test {
namespace {

using ::testing::AllOf;
using ::testing::HasSubstr;
using ::testing::Not;

constexpr Seconds kMoves{300};

class Scale : public RollFixture<Scale> {
  protected:
    static void SetUpTestSuite() {
        start_cluster("scale", {"--brokers", "3", "--zookeepers", "1"});
        ASSERT_TRUE(cluster().create_topic(kTopic, {"--partitions", "4"}));
        ASSERT_TRUE(cluster().create_topic("full", {"--partitions", "60"}));
        const auto filled =
            run("kafka", {"producer-perf-test", "--topic", "full", "--num-records", "25000",
                          "--record-size", "2000", "--throughput", "-1", "--producer-props",
                          "acks=all", "bootstrap.servers=" + cluster().bootstrap()});
        ASSERT_EQ(filled.exit_code, 0) << filled.out << filled.err;
    }
    static Outcome run(const std::string& command, std::vector<std::string> words) {
        return cluster().ballast(command, std::move(words), kMoves);
    }
    static std::string assignment() {
        std::set<std::string> lines;  // their order is a broker's own
        for (const auto line : split(run("kafka", {"topics", "--describe"}).out, '\n')) {
            // Kafka makes its own when they are needed; the canary has a partition for each broker.
            if (const auto at = line.find("Replicas:");
                at != std::string_view::npos && !line.contains("Topic: __")) {
                lines.insert(fmt::format("{}{}", line.substr(0, line.find("Leader:")),
                                         line.substr(at, line.find("Isr:") - at)));
            }
        }
        return fmt::format("{}\n", fmt::join(lines, "\n"));
    }
    // As Kafka itself tells them.
    static std::string limits() {
        std::string out;
        for (const auto* const kind : {"brokers", "topics"}) {
            const auto told = run("kafka", {"configs", "--describe", "--entity-type", kind});
            EXPECT_EQ(told.exit_code, 0) << told.err;
            out += told.out;
        }
        return out;
    }
    static bool has_three_in_sync(const std::string& topic) {
        const auto described = parse_json(run("topic", {"describe", topic, "-o", "json"}).out);
        const auto partitions = described.value_or(Json::Value())["partitions"];
        return !partitions.empty() &&
               std::all_of(partitions.begin(), partitions.end(),
                           [](const auto& one) { return one["isr"].size() >= 3; });
    }
    static bool moves() {
        return eventually([] { return operation()["moves"]["bytes_done"].asInt64() > 0; }, kMoves);
    }
};

TEST_F(Scale, OutAndInIsNotNoticedByClients) {
    const auto clients = start_judge(80);
    ASSERT_TRUE(clients);
    clients->disturb();
    const auto more = run("scale", {"kafka", "5", "--throttle", "3MB/s"});
    ASSERT_EQ(more.exit_code, 0) << more.out << more.err;
    ASSERT_TRUE(moves()) << operation();
    EXPECT_THAT(limits(), HasSubstr("replication.throttled.rate=3000000"));
    send_signal(coordinator(), SIGKILL);  // the next one goes on
    ASSERT_TRUE(eventually([] { return state() == "DONE"; }, kMoves)) << operation();
    EXPECT_THAT(limits(), Not(HasSubstr("throttled")));
    EXPECT_THAT(run("rebalance", {"--dry-run"}).out, HasSubstr("no replica has to move"));
    EXPECT_THAT(assignment(), AllOf(HasSubstr("3"), HasSubstr("4")));

    EXPECT_THAT(run("apply", {"--set", "kafka.replicas=4"}).err, HasSubstr("not confirmed"));
    EXPECT_THAT(run("diff", {"--set", "kafka.replicas=2"}).out,
                HasSubstr("refused: kafka.replicas: no remaining broker can take a replica"));
    const auto other = run("scale", {"kafka", "4", "--remove", "kafka-0", "--remove", "kafka-1"});
    EXPECT_EQ(other.exit_code, 4);
    EXPECT_THAT(other.err, HasSubstr("--remove names too many nodes"));
    const auto fewer = run("scale", {"kafka", "4", "--remove", "kafka-1", "--purge", "--yes"});
    EXPECT_EQ(fewer.exit_code, 0) << fewer.out << fewer.err;
    EXPECT_EQ(cluster().status()["nodes"].size(), 5U);
    EXPECT_FALSE(std::filesystem::exists(cluster().node_folder("kafka-1")));
    EXPECT_THAT(limits(), Not(HasSubstr("throttled")));
    for (const auto line : split(assignment(), '\n')) {
        EXPECT_THAT(std::string(line.substr(std::min(line.find("Replicas:"), line.size()))),
                    Not(HasSubstr("1")));
    }
    EXPECT_TRUE(eventually([] { return run("health", {}).exit_code == 0; }, Seconds{60}));
    expect_unnoticed(clients->finish(), kWaitForHandover);
}

TEST_F(Scale, ZooKeeperServersComeAndGoBesideClients) {
    const auto before = assignment();
    const auto clients = start_judge(60);
    ASSERT_TRUE(clients);
    clients->disturb();
    auto killed = std::async(std::launch::async, [] {
        return eventually([] { return jvms()["zookeeper-2"] > 0; }, Seconds{120}) &&
               state() == "RUNNING" && send_signal(coordinator(), SIGKILL);
    });
    for (const auto* const count : {"3", "5", "3"}) {
        // The number in the document is the same wish.
        const auto scaled = count == std::string_view("5")
                                ? run("apply", {"--set", "zookeeper.replicas=5"})
                                : run("scale", {"zookeeper", count});
        ASSERT_EQ(scaled.exit_code, 0) << count << scaled.out << scaled.err;
        EXPECT_THAT(scaled.out, HasSubstr(std::string(count) + " ZooKeeper servers form"));
    }
    EXPECT_TRUE(killed.get()) << "the coordinator is killed while the ensemble grows";
    EXPECT_EQ(assignment(), before);
    // The first one, which was alone, is needed no more than the others.
    const auto stopped = run("node", {"stop", "zookeeper-1", "--force"});
    EXPECT_EQ(stopped.exit_code, 0) << stopped.out << stopped.err;
    EXPECT_TRUE(cluster().create_topic("later", {"--partitions", "1"}));
    EXPECT_EQ(run("node", {"start", "zookeeper-1"}).exit_code, 0);
    EXPECT_TRUE(eventually([] { return run("health", {}).exit_code == 0; }, Seconds{60}));
    expect_unnoticed(clients->finish(), kWaitForHandover);
}

// One that gives replicas dies in the midst of it, and one that takes them.
TEST_F(Scale, MovesGoOnAfterTheDeathOfASourceAndATarget) {
    const auto clients = start_judge(60);
    ASSERT_TRUE(clients);
    clients->disturb();
    // Slow enough to be under way still when the first one is back.
    const auto begun = run("rebalance", {"--leave", "kafka-2", "--throttle", "500KB/s"});
    ASSERT_EQ(begun.exit_code, 0) << begun.out << begun.err;
    for (const auto* const broker : {"kafka-2", "kafka-3"}) {
        ASSERT_TRUE(moves()) << operation();
        const auto pid = cluster().node(broker)["pid"].asInt();
        ASSERT_TRUE(send_signal(pid, SIGKILL));
        EXPECT_TRUE(eventually(
            [&] {
                const auto node = cluster().node(broker);
                return node["pid"].asInt() != pid && node["ready"].asBool();
            },
            Seconds{120}))
            << cluster().node(broker);
        // With two replicas out of sync, writes would rightly fail until one of them is back.
        EXPECT_TRUE(eventually([] { return has_three_in_sync(kTopic); }, kMoves));
    }
    ASSERT_TRUE(eventually([] { return state() == "DONE"; }, kMoves)) << operation();
    EXPECT_TRUE(eventually([] { return !limits().contains("throttled"); }, Seconds{30}));
    EXPECT_TRUE(eventually([] { return run("health", {}).exit_code == 0; }, Seconds{60}));
    expect_unnoticed(clients->finish(), kWaitAfterCrash);
    const auto back = run("rebalance", {"--wait"});
    EXPECT_EQ(back.exit_code, 0) << back.out << back.err;
}

TEST_F(Scale, CancelledReplicasGoBack) {
    const auto before = assignment();
    const auto begun = run("rebalance", {"--leave", "kafka-0", "--throttle", "2MB/s"});
    ASSERT_EQ(begun.exit_code, 0) << begun.out << begun.err;
    ASSERT_TRUE(moves()) << operation();
    ASSERT_EQ(run("operations", {"cancel"}).exit_code, 0);
    ASSERT_TRUE(eventually([] { return state() == "CANCELLED"; }, kMoves)) << operation();
    EXPECT_EQ(assignment(), before);
    EXPECT_THAT(limits(), Not(HasSubstr("throttled")));
}

}  // namespace
}  // namespace ballast::test
