// Nodes of a running cluster begin to meet over TLS, and stop that again, while clients work.
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <signal.h>

#include <cstdlib>
#include <filesystem>

#include "common/base/files.hpp"
#include "common/base/properties.hpp"
#include "tests/integration/support/roll_fixture.hpp"

namespace ballast::test {
namespace {

using ::testing::AllOf;
using ::testing::Each;
using ::testing::HasSubstr;

constexpr Seconds kThreeRolls{900};

class TlsMove : public RollFixture<TlsMove> {
  protected:
    static void SetUpTestSuite() {
        start_cluster("move", {"--brokers", "3", "--zookeepers", "3"});
        EXPECT_TRUE(cluster().create_topic(kTopic, {"--partitions", "12"}));
    }
    static Outcome run(const std::string& command, std::vector<std::string> words) {
        return cluster().ballast(command, std::move(words), kThreeRolls);
    }
    // Of each broker: where it meets the others, and what it has open for them.
    static std::vector<std::string> meetings() {
        std::vector<std::string> out;
        for (const auto* node : {"kafka-0", "kafka-1", "kafka-2"}) {
            auto properties = parse_properties(
                read_file(cluster().node_folder(node) / "config" / "server.properties")
                    .value_or(""));
            const auto& map = properties["listener.security.protocol.map"];
            const auto begin = map.find("REPLICATION");
            out.push_back(properties["inter.broker.listener.name"] + " of " +
                          map.substr(begin, map.find(",AGENT") - begin));
        }
        return out;
    }
    // How each ZooKeeper server takes others.
    static std::vector<std::string> ensemble() {
        std::vector<std::string> out;
        for (const auto* node : {"zookeeper-1", "zookeeper-2", "zookeeper-3"}) {
            auto properties = parse_properties(
                read_file(cluster().node_folder(node) / "config" / "zoo.cfg").value_or(""));
            out.emplace_back(properties["portUnification"] == "true" ? "both"
                             : properties["sslQuorum"] == "true"     ? "only TLS"
                                                                     : "in clear");
        }
        return out;
    }
    static bool comes_to(const std::string& step) {
        return eventually(
            [&] { return operation()["document"]["step"].asString().starts_with(step); },
            kThreeRolls);
    }
    static bool ends_as(const std::string& wanted) {
        return eventually([&] { return state() == wanted; }, kThreeRolls);
    }
};

TEST_F(TlsMove, ToTlsIsNotNoticedByClients) {
    const auto clients = start_judge(100);
    ASSERT_TRUE(clients);
    clients->disturb();
    const std::vector<std::string> on{"--set", "tls.replication=true",
                                      "--set", "tls.zookeeper=true",
                                      "--set", "zookeeper.version=3.8.6"};
    const auto told = run("diff", on);
    EXPECT_EQ(told.exit_code, 1) << told.err;
    EXPECT_THAT(told.out, AllOf(HasSubstr("takes 3 steps"), HasSubstr("3. brokers close port 9091"),
                                HasSubstr("ZooKeeper accepts only TLS connections")));
    const auto before = restarts();
    const auto begun = run("apply", on);
    ASSERT_EQ(begun.exit_code, 0) << begun.out << begun.err;
    ASSERT_TRUE(comes_to("step 2 of 3")) << operation();
    send_signal(coordinator(), SIGKILL);  // the next one goes on
    ASSERT_TRUE(ends_as("DONE")) << operation();
    EXPECT_THAT(meetings(), Each("REPLICATION2 of REPLICATION2:SASL_SSL"));
    EXPECT_THAT(ensemble(), Each("only TLS"));
    for (const auto& [node, count] : before) {
        EXPECT_EQ(restarts_of(node), count + 3) << node;
    }
    EXPECT_THAT(run("diff", on).out, HasSubstr("no changes"));
    expect_unnoticed(clients->finish(), kWaitForHandover);
}

TEST_F(TlsMove, RollsBackACancelledMoveToPlaintext) {
    ASSERT_EQ(run("down", {}).exit_code, 0);
    ASSERT_EQ(cluster().up().exit_code, 0) << "as it was";
    EXPECT_THAT(meetings(), Each("REPLICATION2 of REPLICATION2:SASL_SSL"));
    ASSERT_TRUE(eventually([] { return run("health", {}).exit_code == 0; }, Seconds{180}));

    const auto clients = start_judge(100);
    ASSERT_TRUE(clients);
    clients->disturb();
    std::vector<std::string> back{"--set", "tls.replication=false", "--set", "tls.zookeeper=false"};
    EXPECT_EQ(run("apply", back).exit_code, 4) << "less secure";
    back.emplace_back("--allow-less-security");
    ASSERT_EQ(run("apply", back).exit_code, 0);
    ASSERT_TRUE(comes_to("step 2 of 3")) << operation();
    ASSERT_TRUE(eventually([] { return operation()["nodes_done"].asInt() > 0; }, kThreeRolls));
    ASSERT_EQ(run("operations", {"cancel"}).exit_code, 0);
    ASSERT_TRUE(ends_as("CANCELLED")) << operation();
    // Some meet in clear by now and others over TLS: they come back first.
    const auto on = run("apply", {"--set", "tls.replication=true", "--wait"});
    EXPECT_EQ(on.exit_code, 0) << on.out << on.err;
    EXPECT_THAT(on.out, HasSubstr("roll back the unfinished earlier change"));
    EXPECT_THAT(meetings(), Each("REPLICATION2 of REPLICATION2:SASL_SSL"));
    expect_unnoticed(clients->finish(), kWaitForHandover);
}

TEST_F(TlsMove, ToPlaintextIsNotNoticedByClients) {
    const auto clients = start_judge(100);
    ASSERT_TRUE(clients);
    clients->disturb();
    const auto off = run("apply", {"--set", "tls.replication=false", "--set", "tls.zookeeper=false",
                                   "--allow-less-security", "--wait"});
    EXPECT_EQ(off.exit_code, 0) << off.out << off.err;
    EXPECT_THAT(meetings(), Each("REPLICATION of REPLICATION:SASL_PLAINTEXT"));
    EXPECT_THAT(ensemble(), Each("in clear"));
    expect_unnoticed(clients->finish(), kWaitForHandover);
}

// Three combined nodes. $BALLAST_KAFKA names the version. The tests continue from each other.
class KraftTlsMove : public RollFixture<KraftTlsMove> {
  protected:
    static void SetUpTestSuite() {
        const char* const version = std::getenv("BALLAST_KAFKA");
        start_cluster("kraft-move",
                      {"--brokers", "3", "--kafka", version == nullptr ? "4.4.0" : version});
        EXPECT_TRUE(cluster().create_topic(kTopic, {"--partitions", "12"}));
    }
    static void TearDownTestSuite() {
        std::error_code ignored;
        std::filesystem::remove_all(old_log(), ignored);
        RollFixture::TearDownTestSuite();
    }
    static std::filesystem::path old_log() {
        return std::filesystem::temp_directory_path() /
               fmt::format("ballast-old-log-{}", ::getpid());
    }
    static Outcome run(const std::string& command, std::vector<std::string> words) {
        return cluster().ballast(command, std::move(words), kThreeRolls);
    }
    static void succeed(const std::string& command, std::vector<std::string> words) {
        const auto done = run(command, std::move(words));
        EXPECT_EQ(done.exit_code, 0) << done.out << done.err;
    }
    static std::vector<std::string> settings(const std::string& key) {
        std::vector<std::string> values;
        for (const auto* node : {"kafka-0", "kafka-1", "kafka-2"}) {
            values.push_back(parse_properties(
                read_file(cluster().node_folder(node) / "config" / "server.properties")
                    .value_or(""))[key]);
        }
        return values;
    }
    static std::string active_controller() {
        const auto top = parse_json(run("top", {"-o", "json"}).out).value_or(Json::Value());
        for (const auto& node : top["nodes"]) {
            if (node["kafka"]["controller"].asBool()) {
                return node["name"].asString();
            }
        }
        return {};
    }
    static void expect_well() {
        EXPECT_TRUE(eventually([] { return run("health", {}).exit_code == 0; }, Seconds{120}))
            << run("health", {}).out;
    }
    static void kill_active_controller() {
        std::string node;
        ASSERT_TRUE(eventually([&] { return !(node = active_controller()).empty(); }));
        const auto jvm = faults().jvm(node);
        ASSERT_TRUE(send_signal(jvm, SIGKILL));
        EXPECT_TRUE(eventually([&] { return faults().jvm(node) != jvm; }));
        EXPECT_TRUE(faults().all_ready());
        expect_well();
    }
};

TEST_F(KraftTlsMove, StopsAtABlockedPortBeforeAnyNodeUsesIt) {
    const auto rule = fmt::format(
        "table inet cut {{ chain in {{ type filter hook input priority 0; "
        "ip daddr {} tcp dport 9087 drop; }}; }}",
        cluster().node("kafka-1")["address"].asString());
    // It changes the firewall only of a network that has nothing but loopback.
    const auto links = run_command({"ip", "-oneline", "link"});
    if (std::ranges::count(links.out, '\n') != 1 || run_command({"nft", rule}).exit_code != 0) {
        GTEST_SKIP() << "this needs nftables, root and a network of its own";
    }
    const auto clients = start_judge(100);
    ASSERT_TRUE(clients);
    clients->disturb();
    const auto stopped = run("apply", {"--set", "tls.replication=true", "--wait"});
    EXPECT_NE(stopped.exit_code, 0);
    EXPECT_THAT(stopped.out + stopped.err, HasSubstr("cannot log in to port 9087 of kafka-1"));
    EXPECT_EQ(operation()["code"], "CONTROLLER_PORT_BLOCKED") << operation();
    EXPECT_THAT(settings("controller.listener.names"), Each("CONTROLLER,CONTROLLER2"));
    EXPECT_EQ(run_command({"nft", "delete table inet cut"}).exit_code, 0);
    expect_well();
    expect_unnoticed(clients->finish(), kWaitForHandover);
}

TEST_F(KraftTlsMove, ToTlsAndThenSurvivesAKillAndAnEmptyDisk) {
    const auto clients = start_judge(100);
    ASSERT_TRUE(clients);
    clients->disturb();
    succeed("apply", {"--set", "tls.replication=true", "--wait"});
    EXPECT_THAT(settings("controller.listener.names"), Each("CONTROLLER2"));
    EXPECT_THAT(settings("listener.security.protocol.map"),
                Each(AllOf(HasSubstr("CONTROLLER2:SASL_SSL"), HasSubstr("REPLICATION2:SASL_SSL"))));
    EXPECT_THAT(run("certificates", {}).out, HasSubstr("controller2"));
    expect_well();
    kill_active_controller();

    ASSERT_TRUE(faults().stop("kafka-1"));
    std::filesystem::remove_all(faults().data("kafka-1"));
    ASSERT_TRUE(faults().start("kafka-1") && faults().ready("kafka-1"));
    succeed("node", {"replace", "kafka-1"});
    expect_well();
    expect_unnoticed(clients->finish(), kWaitAfterCrash);
}

TEST_F(KraftTlsMove, AndBackWithAKillOfTheActiveControllerHalfWay) {
    const auto clients = start_judge(100);
    ASSERT_TRUE(clients);
    clients->disturb();
    ASSERT_TRUE(faults().stop("kafka-2"));
    std::filesystem::copy(faults().data("kafka-2") / "__cluster_metadata-0", old_log());
    ASSERT_TRUE(faults().start("kafka-2") && faults().ready("kafka-2"));
    expect_well();

    succeed("apply", {"--set", "tls.replication=false", "--allow-less-security"});
    ASSERT_TRUE(eventually(
        [] {
            return std::ranges::count(settings("controller.listener.names"),
                                      "CONTROLLER,CONTROLLER2") > 0;
        },
        kThreeRolls))
        << operation();
    succeed("operations", {"pause"});
    ASSERT_TRUE(eventually([] { return state() == "PAUSED"; }, kThreeRolls)) << operation();
    EXPECT_THAT(settings("controller.listener.names"), testing::Contains("CONTROLLER2,CONTROLLER"));
    kill_active_controller();
    succeed("operations", {"resume"});
    ASSERT_TRUE(eventually([] { return state() != "RUNNING"; }, kThreeRolls));
    EXPECT_EQ(state(), "DONE") << operation();
    EXPECT_THAT(settings("controller.listener.names"), Each("CONTROLLER"));
    EXPECT_THAT(settings("listener.security.protocol.map"), Each(testing::Not(HasSubstr("SSL"))));
    expect_unnoticed(clients->finish(), kWaitAfterCrash);
}

TEST_F(KraftTlsMove, ReplacesAMetadataLogFromBeforeTheSwitch) {
    const auto log = faults().data("kafka-2") / "__cluster_metadata-0";
    ASSERT_TRUE(faults().stop("kafka-2"));
    std::filesystem::remove_all(log);
    std::filesystem::copy(old_log(), log);
    ASSERT_TRUE(faults().start("kafka-2"));
    EXPECT_NE(faults().see("kafka-2", "METADATA_LOG_OUTDATED"), "");
    succeed("node", {"replace", "kafka-2"});
    expect_well();
}

}  // namespace
}  // namespace ballast::test
