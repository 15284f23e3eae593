// Which broker the canary names, and when, over simulated time.
#include "coordinator/upkeep/canary_watch.hpp"

#include <gmock/gmock.h>

#include <functional>

#include "common/kafka/canary_topic_name.hpp"
#include "coordinator/plan/health/verdict.hpp"
#include "coordinator/plan/stops/may_stop.hpp"
#include "coordinator/plan/stops/settled.hpp"
#include "tests/unit/plan/sick_nodes.hpp"

namespace ballast::coordinator::test {
namespace {

using namespace std::chrono_literals;
using agent_api::CanaryProbe;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

const TopicOf kCanaryOfThree{
    kafka::kCanaryTopic,
    2,
    {{{0, 1, 2}, {0, 1, 2}}, {{1, 2, 0}, {1, 2, 0}}, {{2, 0, 1}, {2, 0, 1}}}};

struct ProbedCluster {
    ClusterView view = quorum_of(3, 3, {kCanaryOfThree});
    CanaryWatch watch;
    std::function<CanaryProbe(const ProbeOrder&)> network = [](auto&) { return CanaryProbe{}; };
    std::vector<ProbeOrder> sent;
    std::multimap<SteadyTime, std::pair<ProbeOrder, CanaryProbe>> running;

    ProbedCluster() {
        for (auto& one : view.nodes) {
            one.serves_from = view.now - 1h;
        }
    }

    // It ends at the first finding.
    std::vector<Notice> run(int seconds, bool spares_client_ports = false) {
        do {
            view.kafka.taken = view.now += 1s;
            for (auto& one : view.nodes) {
                one.heard = view.now;
            }
            for (; !running.empty() && running.begin()->first <= view.now;
                 running.erase(running.begin())) {
                watch.take(running.begin()->second.first, running.begin()->second.second, view.now);
            }
            for (const auto& order : watch.due(view, spares_client_ports)) {
                const auto result = network(sent.emplace_back(order));
                running.emplace(view.now + (result.failure.empty() ? 0s : 4s),
                                std::pair(order, result));
            }
        } while (--seconds > 0 && watch.notices(view).empty());
        return watch.notices(view);
    }
};

TEST(CanaryWatch, NamesABrokerWhoseClientPortDropsLargePacketsWithinAMinute) {
    for (int offset = 1; offset < 35; ++offset) {
        ProbedCluster cluster;
        cluster.run(offset);
        cluster.network = [](const ProbeOrder& order) {
            return order.target == "kafka-1" && order.request.is_thorough
                       ? CanaryProbe{.failure = "no answer", .retransmissions = 4}
                       : CanaryProbe{};
        };
        const auto notices = cluster.run(60);
        ASSERT_EQ(notices.size(), 1) << offset;
        EXPECT_THAT(notices[0].message,
                    ::testing::ContainsRegex("^kafka-1: .*network loses packets"));
        cluster.network = [](auto&) { return CanaryProbe{}; };
        for (int i = 0; i < 15; ++i) {
            cluster.run(1);
        }
        EXPECT_THAT(cluster.run(1), IsEmpty());
    }
}

TEST(CanaryWatch, BlamesNoBrokerForTheNetworkOfItsProberOrForRareLosses) {
    ProbedCluster cluster;
    cluster.network = [](const ProbeOrder& order) {
        return CanaryProbe{.failure = order.prober == "kafka-0" ? "no answer" : ""};
    };
    EXPECT_THAT(cluster.run(3600), IsEmpty());
    ProbedCluster lossy;
    lossy.network = [count = 0](auto&) mutable {
        return CanaryProbe{.retransmissions = ++count % 50 == 0 ? 1 : 0};
    };
    EXPECT_THAT(lossy.run(3600), IsEmpty());
}

TEST(CanaryWatch, NamesTheDiskIfNoPacketIsLost) {
    ProbedCluster cluster;
    hang_disk(node(cluster.view, "kafka-2"));
    cluster.network = [](const ProbeOrder& order) {
        return CanaryProbe{.failure = order.target == "kafka-2" ? "no answer" : ""};
    };
    const auto notices = cluster.run(60);
    ASSERT_EQ(notices.size(), 1);
    EXPECT_THAT(notices[0].message, HasSubstr("a disk is slow"));
    EXPECT_THAT(notices[0].next_step, ::testing::Not(HasSubstr("network")));
}

TEST(CanaryWatch, StopsWritingAfterARefusalAndSparesClientPortsDuringAChange) {
    ProbedCluster cluster;
    cluster.network = [](auto&) { return CanaryProbe{.refusal = "TOPIC_AUTHORIZATION_FAILED"}; };
    EXPECT_THAT(cluster.run(600, true), IsEmpty());
    EXPECT_EQ(
        std::ranges::count_if(cluster.sent, [](auto& one) { return !!one.request.partition; }), 3);
    EXPECT_TRUE(
        std::ranges::none_of(cluster.sent, [](auto& one) { return one.request.is_thorough; }));
}

TEST(CanaryWatch, MakesItsTopicOnlyWhileAllBrokersServe) {
    ProbedCluster cluster;
    EXPECT_EQ(choose_topic_maker(cluster.view), nullptr);
    cluster.view.kafka.partitions = quorum_of(3, 3, {}).kafka.partitions;
    EXPECT_NE(choose_topic_maker(cluster.view), nullptr);
    take_down(cluster.view, "kafka-2");
    EXPECT_EQ(choose_topic_maker(cluster.view), nullptr);
}

TEST(CanaryTopic, BlocksNoStopAndIsNoFinding) {
    auto view = cluster_of(3, 3, {{kafka::kCanaryTopic, 2, {{{0, 1}, {0}}, {{1}, {1}}}}});
    for (const std::string name : {"kafka-0", "kafka-1", "zookeeper-1"}) {
        EXPECT_EQ(may_stop(view, {&name, 1}, {}).answer, Answer::yes) << name;
    }
    EXPECT_EQ(judge(view).verdict, Verdict::ok);
    node(view, "kafka-0").clients_wait = 5s;
    EXPECT_FALSE(clients_waiting(view, 1s));
}

}  // namespace
}  // namespace ballast::coordinator::test
