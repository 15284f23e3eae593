// The judge and the agents' canaries over a real cluster: they feel what there is to feel, and
// nothing else.
#include <signal.h>

#include <algorithm>

#include "common/base/json.hpp"
#include "common/judge/judge.hpp"
#include "common/judge/witnessed_client.hpp"
#include "common/kafka/canary_topic_name.hpp"
#include "tests/integration/support/fault_fixture.hpp"

namespace ballast::test {
namespace {

using namespace std::chrono_literals;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::Not;

class CanaryFeels : public FaultFixture<CanaryFeels> {
  protected:
    static void SetUpTestSuite() { start_cluster("canary", {"--zookeepers", "1"}); }

    static Json::Value canary(const std::string& node) {
        return cluster().ask_agent(node, "/v1/node")["canary"];
    }
    static bool is_out_of_sync(int broker) {
        const auto described =
            parse_json(cluster().ballast("topic", {"describe", "kept", "-o", "json"}).out);
        return described &&
               std::ranges::any_of((*described)["partitions"], [&](const Json::Value& partition) {
                   return std::ranges::none_of(partition["isr"], [&](const Json::Value& id) {
                       return id.asInt() == broker;
                   });
               });
    }
    // For so long from now on.
    static void run_canaries(int seconds) {
        for (const auto* node : {"kafka-0", "kafka-1", "kafka-2"}) {
            const auto answer = cluster().ask_agent(
                node, "/v1/canary", R"({"seconds":)" + std::to_string(seconds) + "}");
            EXPECT_TRUE(answer["canary"].isObject()) << node;
        }
    }
};

TEST_F(CanaryFeels, NothingOnAClusterAtRest) {
    const auto outcome =
        cluster().ballast("canary", {"run", "--topic", "kept", "--for", "5s", "-o", "json"});
    EXPECT_EQ(outcome.exit_code, 0) << outcome.out << outcome.err;
    const auto report = parse_json(outcome.out).value_or(Json::Value());
    EXPECT_TRUE(report["clean"].asBool());
    EXPECT_GE(report["during"]["acknowledged"].asInt(), 5 * 200 * 9 / 10);
    EXPECT_EQ(report["leader_moves"], 0);
    EXPECT_EQ(report["catch_up_bytes"], 0);
    EXPECT_EQ(report["partition_seconds"]["under_replicated"].asDouble(), 0);
}

TEST_F(CanaryFeels, ATopicThatIsNotThereIsNotMade) {
    const auto outcome = cluster().ballast("canary", {"run", "--topic", "absent", "--for", "5s"});
    EXPECT_EQ(outcome.exit_code, 1);
    EXPECT_THAT(outcome.err, HasSubstr("absent"));
    EXPECT_THAT(cluster().ballast("topic", {"list"}).out, Not(HasSubstr("absent")));
}

TEST_F(CanaryFeels, AClientThatIsNotAnsweredAndThatOthersAre) {
    const SystemClock clock;
    std::uint64_t delivered = 0;
    auto client = judge::WitnessedClient::open(
        {.bootstrap = cluster().bootstrap(), .topic = "kept"}, 0, [&](const auto& delivery) {
            EXPECT_EQ(delivery.error, "");
            delivered = delivery.tag;
        });
    ASSERT_TRUE(client) << client.error().message;
    // As if its records had no answer: others get theirs.
    ASSERT_TRUE(eventually([&] {
        client->poll(10ms);
        return client->replace_if_lost(clock.steady(), 20s).has_value();
    }));
    ASSERT_TRUE(client->send("by the new one", 7));
    EXPECT_TRUE(eventually([&] {
        client->poll(10ms);
        return delivered == 7U;
    }));
}

TEST_F(CanaryFeels, ABrokerThatIsKilledAndThatNothingIsLost) {
    const SystemClock clock;
    const auto judge = judge::Judge::start(
        clock, {.bootstrap = cluster().bootstrap(), .topic = "kept", .records_per_second = 120});
    ASSERT_TRUE(judge) << judge.error().message;
    judge.value()->disturb();
    // A running agent would deregister its dead broker at once, and leave little to measure.
    const auto node = cluster().node("kafka-1");
    ASSERT_TRUE(send_signal(node["agent_pid"].asInt(), SIGSTOP));
    EXPECT_TRUE(send_signal(node["pid"].asInt(), SIGKILL));
    EXPECT_TRUE(eventually([&] { return is_out_of_sync(1); }));
    ASSERT_TRUE(send_signal(node["agent_pid"].asInt(), SIGCONT));
    EXPECT_TRUE(faults().all_ready());
    EXPECT_TRUE(eventually([&] { return faults().all_in_sync(); }));
    const auto report = judge.value()->finish();
    ASSERT_TRUE(report) << report.error().message;
    // Its leaders move when ZooKeeper has ended its session, after 18 s.
    EXPECT_EQ(report->failed, 0U);
    EXPECT_GT(report->strict_failed, 0U);
    EXPECT_GT(report->during.latencies.longest, 5s);
    EXPECT_THAT(report->stalls, Not(IsEmpty()));
    EXPECT_GT(report->times.under_replicated, 5s);
    EXPECT_GT(report->times.leader_moves, 0U);
    EXPECT_GT(report->times.catch_up_bytes, 0U);
    EXPECT_THAT(report->unread, ::testing::IsEmpty());
    EXPECT_EQ(report->lost, 0U);
    EXPECT_EQ(report->duplicated, 0U);
    EXPECT_EQ(report->reordered, 0U);
    for (const auto& consumer : report->consumers) {
        EXPECT_EQ(consumer.missed, 0U) << consumer.name;
    }
}

TEST_F(CanaryFeels, AgentsHaveOneThatGoesOnWithoutItsBrokerAndEndsByItself) {
    EXPECT_TRUE(canary("kafka-0").isNull());
    run_canaries(120);
    for (const auto* node : {"kafka-0", "kafka-1", "kafka-2"}) {
        EXPECT_TRUE(eventually([&] { return canary(node)["acknowledged"].asInt() > 20; }))
            << node << canary(node);
        EXPECT_EQ(canary(node)["error"], "") << node;
    }
    ASSERT_TRUE(faults().stop("kafka-1"));
    const auto before = canary("kafka-1")["acknowledged"].asInt();
    EXPECT_TRUE(
        eventually([&] { return canary("kafka-1")["acknowledged"].asInt() > before + 40; }));
    EXPECT_EQ(canary("kafka-1")["failed"], 0);
    ASSERT_TRUE(faults().start("kafka-1"));
    ASSERT_TRUE(faults().all_ready());

    run_canaries(2);
    for (const auto* node : {"kafka-0", "kafka-1", "kafka-2"}) {
        EXPECT_TRUE(eventually([&] { return canary(node).isNull(); })) << node;
    }
}

TEST_F(CanaryFeels, ItsTopicAtMinIsrDoesNotBlockARestart) {
    const auto altered =
        cluster().ballast("kafka", {"configs", "--alter", "--topic", kafka::kCanaryTopic,
                                    "--add-config", "min.insync.replicas=3"});
    ASSERT_EQ(altered.exit_code, 0) << altered.out << altered.err;
    const auto pid = cluster().node("kafka-0")["pid"].asInt();
    const auto rolled = cluster().ballast("roll", {"--role", "kafka", "--wait"}, Seconds{300});
    EXPECT_EQ(rolled.exit_code, 0) << rolled.out << rolled.err;
    EXPECT_NE(cluster().node("kafka-0")["pid"].asInt(), pid);
}

}  // namespace
}  // namespace ballast::test
