// From ZooKeeper to controllers and back, with clients that watch. $BALLAST_TLS: all meet over TLS.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <signal.h>

#include <array>
#include <filesystem>
#include <future>

#include "common/base/files.hpp"
#include "tests/integration/support/roll_fixture.hpp"

namespace ballast::test {
namespace {

using ::testing::ContainsRegex;
using ::testing::HasSubstr;
using Words = std::vector<std::string>;

constexpr const char* kDocument = R"(apiVersion: ballast/v1
kafka:
  config: {offsets.topic.num.partitions: 3}
  listeners: [{name: login, port: 9095, type: internal, tls: true, authentication: scram-sha-512},
    {name: clients, port: 9092, type: internal}]
authorization: {allowEveryoneIfNoAclFound: true}
)";
constexpr const char* kOverTls =
    "zookeeper: {version: 3.8.6}\ntls: {zookeeper: true, replication: true}\n";

class Migration : public RollFixture<Migration> {
  protected:
    static void SetUpTestSuite() {
        const auto document = std::filesystem::temp_directory_path() /
                              fmt::format("ballast-migration-{}.yaml", ::getpid());
        ASSERT_TRUE(write_file_durably(
            document,
            std::string(kDocument) + (std::getenv("BALLAST_TLS") == nullptr ? "" : kOverTls)));
        const bool small = std::getenv("BALLAST_SMALL") != nullptr;
        start_cluster("migration", {"--file", document, "--zookeepers", small ? "1" : "3"});
        std::filesystem::remove(document);
        EXPECT_TRUE(cluster().create_topic(kTopic, {"--partitions", "12"}));
        EXPECT_TRUE(cluster().create_topic(
            "settled", {"--partitions", small ? "30" : "300", "--config", "retention.ms=3600000"}));
        run({"quota", "set", "producer_byte_rate=1000000", "--client", "slow"});
        run({"user", "create", "billing"});
        run({"acl", "allow", "billing", "consume", "--topic", "settled", "--group", "billing",
             "--yes"});
    }

    static Outcome attempt(const Words& command) {
        return cluster().ballast(command.front(), {command.begin() + 1, command.end()},
                                 Seconds{600});
    }
    static std::string run(const Words& command) {
        const auto done = attempt(command);
        EXPECT_EQ(done.exit_code, 0) << command.front() << ": " << done.out << done.err
                                     << attempt({"operations", "explain"}).out;
        return done.out;
    }

    // With clients that write and read all the time.
    void unnoticed(Seconds longest_wait, const std::function<void()>& work) const {
        const auto judge = start_judge(80);
        ASSERT_TRUE(judge);
        judge->disturb();
        work();
        expect_unnoticed(judge->finish(), longest_wait);
    }

    static void expect_all_there() {
        EXPECT_TRUE(eventually([] { return attempt({"health"}).exit_code == 0; }, Seconds{90}))
            << attempt({"health"}).out;
        EXPECT_THAT(run({"topic", "describe", "settled"}), HasSubstr("3600000"));
        EXPECT_THAT(run({"quota", "list"}), HasSubstr("slow"));
        EXPECT_THAT(run({"acl", "list"}), HasSubstr("billing"));
        EXPECT_THAT(run({"export"}), HasSubstr("billing SCRAM-SHA-512"));
    }

    // Until so many of these nodes have started with their metadata from there.
    static void await_starts(const Words& nodes, const char* from, int count = 1) {
        EXPECT_TRUE(eventually(
            [&] {
                return std::ranges::count_if(nodes, [&](const std::string& node) {
                           return cluster().ask_agent(node, "/v1/node")["metadata_from"] == from;
                       }) >= count;
            },
            Seconds{400}))
            << operation();
    }

    static void kill_coordinator_and_leader() {
        EXPECT_TRUE(send_signal(coordinator(), SIGKILL));
        EXPECT_TRUE(eventually(
            [] {
                const auto nodes = cluster().status()["nodes"];
                return std::ranges::any_of(nodes, [](const Json::Value& node) {
                    return node["role"] == "controller" &&
                           cluster().ask_agent(node["name"].asString(),
                                               "/v1/node")["controller"]["leads"] == true &&
                           send_signal(node["pid"].asInt(), SIGKILL);
                });
            },
            Seconds{60}));
    }

    // One that cannot win counts its epoch up, far beyond ZooKeeper's.
    static void let_elections_fail() {
        const auto elections = [] {
            return std::ranges::count(attempt({"logs", "controller-100", "--grep",
                                               "Completed transition to CandidateState"})
                                          .out,
                                      '\n');
        };
        const auto before = elections();
        const std::array others{faults().jvm("controller-101"), faults().jvm("controller-102")};
        for (const auto jvm : others) {
            EXPECT_TRUE(send_signal(jvm, SIGSTOP));
        }
        EXPECT_TRUE(eventually([&] { return elections() >= before + 15; }, Seconds{120}));
        for (const auto jvm : others) {
            EXPECT_TRUE(send_signal(jvm, SIGCONT));
        }
        expect_all_there();
    }

    static void cancel_when(const std::function<void()>& has_come) {
        auto forward = std::async(std::launch::async, attempt, Words{"migrate", "kraft"});
        has_come();
        run({"operations", "cancel"});
        EXPECT_EQ(forward.get().exit_code, 1);
    }

    static void migrate() {
        EXPECT_THAT(attempt({"migrate", "finalize", "--yes"}).err,
                    HasSubstr("BROKERS_WITH_ZOOKEEPER"));
        EXPECT_THAT(
            run({"migrate", "kraft"}),
            ContainsRegex("all the metadata that ZooKeeper had.* 1 quotas, [1-9] ACLs, 1 SCRAM"));
        EXPECT_EQ(attempt({"migrate", "finalize"}).exit_code, 4) << "nobody has said yes";
    }

    static void expect_finalized() {
        expect_all_there();
        EXPECT_FALSE(std::filesystem::exists(cluster().node_folder("zookeeper-1")));
        EXPECT_THAT(attempt({"migrate", "revert"}).err,
                    HasSubstr("cannot be reverted to ZooKeeper"));
    }

    static void revert() {
        run({"migrate", "revert"});
        expect_all_there();
        EXPECT_FALSE(std::filesystem::exists(cluster().node_folder("controller-100")));
        EXPECT_EQ(attempt({"logs", "--grep", "written by another controller"}).out.substr(0, 500),
                  "");
    }

    const Words brokers{"kafka-0", "kafka-1", "kafka-2"};
};

TEST_F(Migration, GoesBackBeforeTheCopy) {
    unnoticed(kWaitForHandover, [&] {
        cancel_when(
            [] { EXPECT_TRUE(eventually([] { return state() == "RUNNING"; }, Seconds{120})); });
        revert();
        cancel_when([&] { await_starts(brokers, "both"); });
        revert();
    });
}

TEST_F(Migration, GoesBackAfterTheCopy) {
    unnoticed(kWaitForHandover, [&] {
        cancel_when([&] { await_starts(brokers, "both", 3); });
        revert();
    });
}

TEST_F(Migration, GoesBackWithWhatChangedSinceBrokersLeft) {
    unnoticed(kWaitAfterCrash, [&] {
        run({"migrate", "kraft"});
        EXPECT_TRUE(cluster().create_topic("meanwhile"));
        let_elections_fail();
        auto back = std::async(std::launch::async, revert);
        EXPECT_TRUE(eventually(
            [] { return cluster().ask_agent("controller-100", "/v1/node")["intent"] == "stopped"; },
            Seconds{300}));
        EXPECT_TRUE(send_signal(coordinator(), SIGKILL));
    });
    run({"topic", "describe", "meanwhile"});
    EXPECT_THAT(run({"logs", "--grep", "elected as the controller"}),
                ContainsRegex("incremented to (1[6-9]|[2-9][0-9]) "));
}

TEST_F(Migration, ClientsDoNotNoticeItAndItsEndIsForGood) {
    unnoticed(kWaitForHandover, [] {
        migrate();
        run({"migrate", "finalize", "--yes"});
    });
    expect_finalized();
}

// In a run of its own: it needs a cluster that has ZooKeeper still.
TEST_F(Migration, OutlivesKillsInEachPhaseAndGoesOnToKafka4) {
    unnoticed(kWaitAfterCrash, [&] {
        auto forward = std::async(std::launch::async, migrate);
        for (const auto* const from : {"both", "controllers"}) {
            await_starts(brokers, from);
            kill_coordinator_and_leader();
        }
        forward.get();
        auto end = std::async(std::launch::async, run, Words{"migrate", "finalize", "--yes"});
        await_starts({"controller-100", "controller-101", "controller-102"}, "controllers");
        EXPECT_THAT(attempt({"migrate", "revert"}).err,
                    HasSubstr("cannot be reverted to ZooKeeper"));
        kill_coordinator_and_leader();
    });
    expect_finalized();
    unnoticed(kWaitForHandover, [] {
        EXPECT_THAT(run({"upgrade", "--to", "4.0.2", "--wait"}), HasSubstr("older than Kafka 2.1"));
        EXPECT_THAT(run({"upgrade", "finalize", "--yes"}), HasSubstr("metadata.version: 21 -> 25"));
        run({"upgrade", "--to", "4.4.0", "--wait"});
        if (std::getenv("BALLAST_SMALL") == nullptr) {  // kafka_four_test reverts an upgrade too.
            run({"upgrade", "revert", "--wait"});
            run({"upgrade", "--to", "4.4.0", "--wait"});
        }
        EXPECT_THAT(run({"upgrade", "finalize", "--yes"}),
                    HasSubstr("replicas.version stays disabled"));
        EXPECT_THAT(run({"upgrade", "finalize", "--eligible-leaders", "--yes"}),
                    HasSubstr("replicas.version: 0 -> 1"));
    });
    EXPECT_EQ(attempt({"upgrade", "revert"}).exit_code, 4);
    expect_all_there();
}

}  // namespace
}  // namespace ballast::test
