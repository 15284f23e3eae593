// Rolls of six brokers in three racks, with 300 partitions and under load, while others are killed.
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <signal.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>

#include "common/base/files.hpp"
#include "tests/integration/support/roll_fixture.hpp"

namespace ballast::test {
namespace {

constexpr const char* kDocument = R"(apiVersion: ballast/v1
name: racks
kafka: {replicas: 6, racks: [a, b, c]}
zookeeper: {replicas: 3}
)";

constexpr int kRecordsPerSecond = 120;

class RackRoll : public RollFixture<RackRoll> {
  protected:
    static void SetUpTestSuite() {
        const auto document = std::filesystem::temp_directory_path() /
                              fmt::format("ballast-racks-{}.yaml", ::getpid());
        ASSERT_TRUE(write_file_durably(document, kDocument));
        start_cluster("racks", {"--file", document});
        std::filesystem::remove(document);
        EXPECT_TRUE(
            cluster().create_topic(kTopic, {"--partitions", "300", "--replication-factor", "3"}));
    }

    // The brokers of the batch in hand; empty: none.
    static std::vector<std::string> in_hand() {
        std::vector<std::string> names;
        for (const auto& node : operation()["nodes"]) {
            if (node["turn"] == "in_hand") {
                names.push_back(node["name"].asString());
            }
        }
        return names;
    }

    // Not while the roll itself restarts it.
    static bool kill_zookeepers_leader() {
        const auto is_leader = [](const Json::Value& node) {
            const auto name = node["name"].asString();
            return name.starts_with("zookeeper") && node["state"] == "SERVING" &&
                   cluster().ask_agent(name, "/v1/node")["zookeeper"]["mode"] == "leader";
        };
        const auto nodes = cluster().status()["nodes"];
        const auto leader = std::ranges::find_if(nodes, is_leader);
        return leader != nodes.end() && send_signal((*leader)["pid"].asInt(), SIGKILL);
    }
};

TEST_F(RackRoll, OfAllNodesIsNotNoticedByClients) {
    roll_unnoticed(kRecordsPerSecond, Seconds{900});
}

TEST_F(RackRoll, LosesNothingWhenOthersAreKilledInTheMidstOfABatch) {
    const auto judge = start_judge(kRecordsPerSecond);
    ASSERT_TRUE(judge);
    judge->disturb();
    ASSERT_EQ(cluster().ballast("roll", {"--role", "kafka"}).exit_code, 0);
    std::vector<std::string> batch;
    ASSERT_TRUE(eventually([&] {
        batch = in_hand();
        return !batch.empty();
    }));
    const auto running = jvms();
    const auto other = std::ranges::find_if(running, [&](const auto& node) {
        return node.first.starts_with("kafka") &&
               std::ranges::find(batch, node.first) == batch.end();
    });
    ASSERT_NE(other, running.end());
    ASSERT_TRUE(send_signal(other->second, SIGKILL));
    ASSERT_TRUE(eventually([&] { return !in_hand().empty() && in_hand() != batch; }, Seconds{300}));
    ASSERT_TRUE(eventually(kill_zookeepers_leader));
    EXPECT_TRUE(eventually([] { return state() == "DONE"; }, Seconds{900})) << operation();
    const auto report = judge->finish();
    ASSERT_TRUE(report) << report.error().message;
    EXPECT_THAT(report->unread, ::testing::IsEmpty());
    EXPECT_EQ(report->lost, 0U);
    // A client that gives up on a record may write those behind it twice (common/judge/README.md).
    if (report->failed == 0 && report->not_judged.empty()) {
        EXPECT_EQ(report->duplicated, 0U)
            << "longest stall " << report->during.longest.front().length.count() / 1000 << " ms";
    }
}

TEST_F(RackRoll, WaitsWhileItIsUnsafeAndGoesOnByItself) {
    const auto before = jvms();
    ASSERT_EQ(cluster().ballast("roll", {"--role", "kafka", "--max-parallel", "1"}).exit_code, 0);
    std::string last;  // its turn comes late
    ASSERT_TRUE(eventually(
        [&] {
            const auto told = operation();
            last = told["nodes"][told["nodes"].size() - 1]["name"].asString();
            return told["nodes_done"].asInt() >= 1;
        },
        Seconds{200}));
    ASSERT_TRUE(faults().stop(last));
    ASSERT_TRUE(eventually(
        [&] {
            const auto told = operation();
            return in_hand().empty() && told["waits"].size() > 0 &&
                   told["waits"][0]["message"].asString().contains("min.insync.replicas");
        },
        Seconds{200}))
        << operation();
    EXPECT_EQ(state(), "RUNNING");
    EXPECT_LT(operation()["nodes_done"].asInt(), 5);
    ASSERT_TRUE(faults().start(last));
    EXPECT_TRUE(eventually([] { return state() == "DONE"; }, Seconds{900})) << operation();
    for (const auto& [node, pid] : jvms()) {
        EXPECT_EQ(pid == before.at(node), node.starts_with("zookeeper")) << node;
    }
}

// Each in turn, at a different step each time: no broker is restarted twice, and none is left out.
TEST_F(RackRoll, GoesOnWhenCoordinatorsAndAgentsAreKilled) {
    const auto before = restarts();
    ASSERT_EQ(cluster().ballast("roll", {"--role", "kafka", "--max-parallel", "1"}).exit_code, 0);
    bool agents_turn = false;
    const auto killed_at = kill_at_each_phase(
        [&](const std::string& node) {
            send_signal(agents_turn ? cluster().node(node)["agent_pid"].asInt() : coordinator(),
                        SIGKILL);
            agents_turn = !agents_turn;
        },
        Seconds{1200});
    EXPECT_GE(killed_at.size(), 12U);
    for (const auto& [node, count] : before) {
        EXPECT_EQ(restarts_of(node), count + (node.starts_with("kafka") ? 1 : 0))
            << node << '\n'
            << faults().events(node);
    }
}

}  // namespace
}  // namespace ballast::test
