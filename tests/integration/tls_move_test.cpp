// Nodes of a running cluster begin to meet over TLS, and stop that again, while clients work.
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <signal.h>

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
    expect_unnoticed(clients->finish());
}

TEST_F(TlsMove, AndBackAlsoFromHalfWay) {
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
    back.emplace_back("--wait");
    const auto off = run("apply", back);
    EXPECT_EQ(off.exit_code, 0) << off.out << off.err;
    EXPECT_THAT(meetings(), Each("REPLICATION of REPLICATION:SASL_PLAINTEXT"));
    EXPECT_THAT(ensemble(), Each("in clear"));
    expect_unnoticed(clients->finish());
}

}  // namespace
}  // namespace ballast::test
