// What clients feel, and what that holds up.
#include "common/kafka/canary_topic_name.hpp"
#include "tests/unit/operations/roll_fixture.hpp"

namespace ballast::coordinator::test {
namespace {

using ::testing::Contains;
using ::testing::ElementsAre;
using ::testing::Field;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::Not;

TEST_F(Roll, AsksNoCanaryOfABrokerThatIsStoppedOnPurposeOrHeld) {
    cluster.nodes.at("kafka-1").stopped = true;
    begin({.work = {.options = {.role = RollRole::kafka, .nodes = {"kafka-2"}}}});
    cluster.nodes.at("kafka-0") = {.starts_in = 1, .never_back = true, .down_as = "HELD"};
    tick();
    std::vector<std::string> asked;
    for (const auto& order : orders_of<CanaryOrder>(step.orders)) {
        asked.push_back(order.node);
    }
    EXPECT_THAT(asked, ElementsAre("kafka-2", "kafka-3"));
}

TEST_F(Roll, TheCanarysLeaderReturnsFirstAndAloneThenMoreEachTime) {
    TopicOf orders{"orders", 1, {}};
    for (int i = 0; i < 50; ++i) {
        orders.partitions.push_back({{0, 1}, {0, 1}});
    }
    cluster = SmallCluster{4, 3, {orders, {kafka::kCanaryTopic, 1, {{{0, 1}, {0, 1}}}}}};
    cluster.obeys_elections = false;
    begin({.work = {.options = {.role = RollRole::kafka, .nodes = {"kafka-0"}}}});
    while (cluster.elections.size() < 4) {
        tick();
    }
    const auto& first = cluster.elections[0];
    ASSERT_EQ(first.partitions.size(), 1U);
    EXPECT_EQ(first.partitions[0].topic, kafka::kCanaryTopic);
    EXPECT_GE(cluster.elections[1].at - first.at, seconds{1}) << "a broker that is cold";
    for (const auto& [election, leaders] : {std::pair{1U, 10U}, {2U, 20U}, {3U, 40U}}) {
        EXPECT_EQ(cluster.elections[election].partitions[0].partitions.size(), leaders);
    }
    cluster.obeys_elections = true;
    EXPECT_TRUE(run());
}

TEST_F(Roll, StopsNothingBeforeItIsMeasuredWhatClientsFeel) {
    begin();
    cluster.canary_starts_in = 5;
    for (int second = 0; second < 5; ++second) {
        tick();
        EXPECT_THAT(cluster.restarted, IsEmpty());
    }
    EXPECT_EQ(step.waits.front().code, "CANARY_STARTS");
    ASSERT_TRUE(run());
    EXPECT_THAT(book.all().back().history,
                Not(Contains(Field(&OperationEntry::text, HasSubstr("cannot be measured")))));
}

TEST_F(Roll, ACanaryThatNeverMeasuresHoldsNothingUpAndIsNamed) {
    begin({.work = {.options = {.role = RollRole::kafka, .nodes = {"kafka-1"}}}});
    cluster.canary_starts_in = 10'000;
    const auto began = cluster.now;
    while (cluster.restarted.empty()) {
        tick();
    }
    EXPECT_LE(cluster.now - began, seconds{15});
    EXPECT_THAT(
        book.worker()->history,
        Contains(Field(
            &OperationEntry::text,
            "the client impact on kafka-0 and 3 more brokers cannot be measured: it is starting")));
    EXPECT_TRUE(run());
}

TEST_F(Roll, GoesOnOnlyWhenClientsDoNotWaitAnyMore) {
    begin();
    cluster.clients_wait = std::chrono::milliseconds{900};
    for (int second = 0; second < 15; ++second) {
        tick();
    }
    EXPECT_THAT(cluster.restarted, IsEmpty());
    EXPECT_EQ(step.waits.front().code, "CLIENTS_WAIT");
    cluster.clients_wait = std::chrono::milliseconds{20};
    EXPECT_TRUE(run());
    EXPECT_EQ(book.all().back().longest_wait, std::chrono::milliseconds{900});
}

TEST_F(Roll, IsNotHeldForEverByAClusterThatIsAlwaysSlow) {
    cluster.clients_wait = std::chrono::milliseconds(900);
    begin({.work = {.options = {.role = RollRole::kafka, .nodes = {"kafka-0", "kafka-1"}}}});
    for (int second = 0; second < 18; ++second) {
        tick();
    }
    EXPECT_THAT(cluster.restarted, IsEmpty());
    ASSERT_TRUE(run(60));
    EXPECT_EQ(cluster.restarted.size(), 2U);
    EXPECT_EQ(book.all().back().state, OperationState::done);
}

TEST_F(Roll, TakesLongToAcceptALatencyThatBeganAfterARestart) {
    begin({.work = {.options = {.role = RollRole::kafka, .nodes = {"kafka-1", "kafka-0"}}}});
    while (find_turn("kafka-0") != Turn::done && find_turn("kafka-1") != Turn::done) {
        tick();
    }
    ASSERT_EQ(cluster.restarted.size(), 1U);
    cluster.clients_wait = std::chrono::milliseconds(900);
    EXPECT_FALSE(run(110));
    EXPECT_EQ(cluster.restarted.size(), 1U);
    EXPECT_TRUE(run());
}

TEST_F(Roll, PausesLongerAfterALongerStall) {
    const auto pause_after = [&](int stall) {
        cluster = SmallCluster{4, 3, kTwoPairs};
        runtime = {};
        book = OperationBook();
        begin({.work = {.options = {.role = RollRole::kafka, .nodes = {"kafka-0"}}}});
        cluster.clients_wait = std::chrono::milliseconds(stall);
        run(3);
        cluster.clients_wait = std::chrono::milliseconds(20);
        int paused = 0;
        for (tick(); find_turn("kafka-0") == Turn::waiting; tick()) {
            ++paused;
        }
        return paused;
    };
    EXPECT_EQ(pause_after(600), 1);
    EXPECT_EQ(pause_after(9000), 3);
}

TEST_F(Roll, TakesNoWaitForUsualThatPasses) {
    begin({.work = {.options = {.role = RollRole::kafka, .nodes = {"kafka-0"}}}});
    cluster.nodes.at("kafka-1").in_sync_in = 100'000;  // its partner cannot be spared
    for (int second = 0; second < 300; ++second) {
        cluster.clients_wait = std::chrono::milliseconds(second % 5 == 0 ? 900 : 20);
        cluster.now += seconds{second % 5 == 0 ? 3 : 0};
        tick();
    }
    EXPECT_EQ(runtime.canaries.clients_may_wait, kClientsMayWait);
}

TEST_F(Roll, DoesNotWaitForLeadersForEverWhereClientsAlwaysWait) {
    begin({.work = {.options = {.role = RollRole::kafka, .nodes = {"kafka-0", "kafka-1"}}}});
    while (cluster.restarted.empty()) {
        tick();
    }
    cluster.clients_wait = std::chrono::milliseconds(900);
    ASSERT_TRUE(run(900));
    EXPECT_EQ(cluster.restarted.size(), 2U);
}

TEST_F(Roll, DoesNotWaitForLeadersForEverWhereClientsWaitNowAndThen) {
    begin({.work = {.options = {.role = RollRole::kafka, .nodes = {"kafka-0"}}}});
    cluster.obeys_elections = false;
    for (int second = 0; second < 400 && book.worker() != nullptr; ++second) {
        cluster.clients_wait = std::chrono::milliseconds(second % 30 == 0 ? 900 : 20);
        tick();
    }
    EXPECT_EQ(book.worker(), nullptr);
}

TEST_F(Roll, IsHeldForEverByRecordsThatNobodyAcknowledges) {
    begin({.work = {.options = {.role = RollRole::kafka, .nodes = {"kafka-0"}}}});
    for (int second = 0; second < 600; ++second) {
        cluster.clients_wait = std::chrono::seconds(second + 1);
        tick();
    }
    EXPECT_THAT(cluster.restarted, IsEmpty());
}

}  // namespace
}  // namespace ballast::coordinator::test
