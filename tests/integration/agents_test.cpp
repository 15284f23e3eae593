// Agents and inits that die or are replaced under load: what the brokers' clients feel of it.
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <signal.h>

#include <fstream>
#include <map>
#include <memory>

#include "common/base/json.hpp"
#include "common/judge/judge.hpp"
#include "tests/integration/support/fault_fixture.hpp"

namespace ballast::test {
namespace {

using ::testing::HasSubstr;
using ::testing::IsEmpty;

constexpr int kPartitions = 6;

// Time passes while the load runs; there is no event to wait for.
void let_pass(Seconds time) {
    const auto until = std::chrono::steady_clock::now() + time;
    eventually([&] { return std::chrono::steady_clock::now() > until; }, time + Seconds{5});
}

class Agents : public FaultFixture<Agents> {
  protected:
    static void SetUpTestSuite() { start_cluster("agents", {}); }
    void SetUp() override {
        ASSERT_TRUE(faults().up());
        for (const auto& node : cluster().status()["nodes"]) {
            before_[node["name"].asString()] = node;
        }
    }
    void TearDown() override { EXPECT_THAT(faults().lost(), IsEmpty()); }

    // The JVMs are the same as before, the agents are others, and all nodes are ready.
    bool only_agents_changed() const {
        return eventually(
            [&] {
                const auto nodes = cluster().status()["nodes"];
                return nodes.size() == before_.size() &&
                       std::ranges::all_of(nodes, [&](const auto& node) {
                           const auto& old = before_.at(node["name"].asString());
                           return node["ready"].asBool() && node["pid"] == old["pid"] &&
                                  node["agent_pid"] != old["agent_pid"];
                       });
            },
            Seconds{90});
    }
    static Json::Value newest_operation() {
        return *parse_json(cluster().ballast("operations", {"show", "-o", "json"}).out);
    }
    void kill_agent(const std::string& node) const {
        send_signal(before_.at(node)["agent_pid"].asInt(), SIGKILL);
    }
    // A load on all partitions that has run for a while without any disturbance.
    std::unique_ptr<judge::Judge> undisturbed() const {
        auto load = judge::Judge::start(clock_, {.bootstrap = cluster().bootstrap(),
                                                 .topic = "kept",
                                                 .records_per_second = 20 * kPartitions});
        EXPECT_TRUE(load) << load.error().message;
        let_pass(Seconds{20});
        load.value()->disturb();
        return std::move(*load);
    }
    static void expect_not_felt(judge::Judge& load) {
        const auto report = load.finish();
        ASSERT_TRUE(report) << report.error().message;
        fmt::print("LOAD longest before {} ms, during {} ms of {} records\n",
                   report->before.latencies.longest.count() / 1000,
                   report->during.latencies.longest.count() / 1000, report->during.latencies.count);
        EXPECT_TRUE(report->clean());
        EXPECT_TRUE(report->unread.empty());
        EXPECT_GT(report->during.latencies.count, 0U);
        // Other work on the machine is felt, too; a broker that goes would be by far more.
        EXPECT_LE(report->during.latencies.longest, 10 * report->normal());
    }

    const SystemClock clock_;
    std::map<std::string, Json::Value> before_;
};

TEST_F(Agents, ThatAreKilledOneAfterTheOtherAndAllAtOnceAreNotFelt) {
    const auto load = undisturbed();
    for (const auto& [name, node] : before_) {
        kill_agent(name);
        ASSERT_TRUE(eventually([&, who = name, old = node] {
            const auto now = cluster().node(who);
            return now["ready"].asBool() && now["agent_pid"] != old["agent_pid"];
        }));
    }
    EXPECT_TRUE(only_agents_changed());

    for (const auto& node : cluster().status()["nodes"]) {
        before_[node["name"].asString()] = node;
    }
    for (const auto& [name, node] : before_) {
        kill_agent(name);
    }
    EXPECT_TRUE(only_agents_changed());
    expect_not_felt(*load);
}

TEST_F(Agents, ThatAreUpgradedAreNotFeltEither) {
    const auto load = undisturbed();
    const auto outcome =
        cluster().ballast("agent", {"upgrade", "--binary", binary_folder() / "ballast-agent"});
    EXPECT_EQ(outcome.exit_code, 0) << outcome.out << outcome.err;
    EXPECT_THAT(outcome.out, HasSubstr("JVM " + before_.at("kafka-2")["pid"].asString()));
    EXPECT_TRUE(only_agents_changed());
    const auto operation = newest_operation();
    EXPECT_EQ(operation["kind"], "agent-upgrade");
    EXPECT_EQ(operation["state"], "DONE");
    EXPECT_EQ(operation["nodes_done"].asUInt(), before_.size());
    expect_not_felt(*load);
}

TEST_F(Agents, AnUpgradeToABinaryThatCrashesGoesBack) {
    const auto broken = cluster().folder() / "broken-agent";
    std::filesystem::copy_file("/bin/false", broken,
                               std::filesystem::copy_options::overwrite_existing);
    const auto load = undisturbed();
    const auto outcome = cluster().ballast("agent", {"upgrade", "kafka-1", "--binary", broken});
    EXPECT_EQ(outcome.exit_code, 1) << outcome.out << outcome.err;
    EXPECT_THAT(outcome.out + outcome.err, HasSubstr("kafka-1"));
    ASSERT_TRUE(faults().ready("kafka-1"));
    EXPECT_EQ(faults().jvm("kafka-1"), before_.at("kafka-1")["pid"].asInt());
    expect_not_felt(*load);
}

TEST_F(Agents, AnUpgradeOfAllEndsAtTheFirstThatGoesBack) {
    const auto broken = cluster().folder() / "broken-agent";
    std::filesystem::copy_file("/bin/false", broken,
                               std::filesystem::copy_options::overwrite_existing);
    const auto outcome = cluster().ballast("agent", {"upgrade", "--binary", broken});
    EXPECT_EQ(outcome.exit_code, 1) << outcome.out << outcome.err;
    EXPECT_THAT(outcome.err, HasSubstr("not processed: "));
    EXPECT_EQ(newest_operation()["code"], "NODE_FAILED");
    ASSERT_TRUE(faults().all_ready());
    for (const auto& [name, node] : before_) {
        EXPECT_EQ(faults().jvm(name), node["pid"].asInt()) << name;
    }
}

TEST_F(Agents, SeveralNodesAreRestartedByTheCoordinator) {
    const auto outcome = cluster().ballast("node", {"restart", "kafka-0", "kafka-1"});
    EXPECT_EQ(outcome.exit_code, 0) << outcome.out << outcome.err;
    EXPECT_THAT(outcome.out, HasSubstr("restarted, "));
    const auto operation = newest_operation();
    EXPECT_EQ(operation["kind"], "restart");
    EXPECT_EQ(operation["state"], "DONE");
    for (const auto& [name, node] : before_) {
        EXPECT_EQ(faults().jvm(name) != node["pid"].asInt(), name == "kafka-0" || name == "kafka-1")
            << name;
    }
}

TEST_F(Agents, AnInitThatIsKilledIsToldAtOnceAndUpPutsItRight) {
    const auto identity = read_json(cluster().node_folder("kafka-1") / "run" / "init.json");
    const auto jvm = faults().jvm("kafka-1");
    ASSERT_TRUE(send_signal(identity["pid"].asInt(), SIGKILL));
    EXPECT_THAT(faults().see("kafka-1", "INIT_LOST", Seconds{20}), HasSubstr(std::to_string(jvm)));
    const auto up = cluster().up();
    EXPECT_EQ(up.exit_code, 0);
    ASSERT_TRUE(faults().all_ready());
    EXPECT_NE(faults().jvm("kafka-1"), jvm);
    EXPECT_NE(kill(jvm, 0), 0) << "the orphan is gone: never two JVMs on one volume";
    for (const std::string other : {"kafka-0", "kafka-2", "zookeeper-1"}) {
        EXPECT_EQ(faults().jvm(other), before_.at(other)["pid"].asInt()) << other;
    }
}

}  // namespace
}  // namespace ballast::test
