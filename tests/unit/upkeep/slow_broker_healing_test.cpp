// When self-healing stops or kills a slow broker, over simulated time.
#include "coordinator/upkeep/slow_broker_healing.hpp"

#include <gmock/gmock.h>

#include "coordinator/model/catch_up.hpp"
#include "coordinator/plan/health/slow_brokers.hpp"
#include "coordinator/plan/health/verdict.hpp"
#include "tests/unit/plan/sick_nodes.hpp"

namespace ballast::coordinator::test {
namespace {

using namespace std::chrono_literals;

// The disk of kafka-2 hangs.
struct SlowCluster {
    ClusterView view = quorum_of(3, 3, {{"orders", 2, {{{2, 0, 1}, {2, 0, 1}}}}});
    OperationBook book;
    SlowBrokerWatch watch;
    SlowBrokerTimes times{.stop_after = 10s, .kill_after = {}};
    bool has_metadata = true;

    SlowCluster() { hang_disk(sick()); }
    NodeView& sick() { return node(view, "kafka-2"); }

    void set_isr(const std::vector<std::int32_t>& isr) {
        view.kafka.partitions =
            quorum_of(3, 3, {{"orders", 2, {{{2, 0, 1}, isr}}}}).kafka.partitions;
    }

    // It ends at the first order.
    SlowBrokerStep run(int seconds) {
        SlowBrokerStep step;
        for (; seconds > 0 && !step.order; --seconds) {
            view.now += 1s;
            view.kafka.quorum.taken = view.now;
            view.kafka.taken = has_metadata ? view.now : view.kafka.taken;
            for (auto& one : view.nodes) {
                one.heard = view.now;
            }
            note_catch_up(view.nodes, view.kafka.partitions, view.now);
            note_fencing(view.nodes, view.kafka);
            step = decide_slow_brokers(watch, view, book, times);
        }
        return step;
    }

    void begin_stop() {
        sick().intent = "stopped";
        sick().state = "DRAINING";
    }
};

TEST(SlowBrokerHealing, StopsAFencedBrokerOnlyWhileItStillLeads) {
    for (const auto& [leaders, has_controller] : {std::pair(3, true), {0, true}, {3, false}}) {
        SlowCluster cluster;
        cluster.sick().symptoms.reset();
        cluster.sick().leaders = leaders;
        cluster.set_isr({0, 1});
        cluster.view.kafka.brokers.pop_back();
        cluster.view.kafka.controller = has_controller ? std::optional(0) : std::nullopt;
        EXPECT_FALSE(cluster.run(15).order);
        const auto order = cluster.run(15).order;
        ASSERT_EQ(order && order->is_fenced, leaders > 0 && has_controller);
        EXPECT_EQ(judge(cluster.view).findings.front().code == kFencedLeader, order.has_value());
    }
}

TEST(SlowBrokerHealing, IsOffByDefault) {
    SlowCluster cluster;
    cluster.times = {};
    const auto step = cluster.run(600);
    EXPECT_FALSE(step.order);
    EXPECT_TRUE(step.notices.empty());
}

TEST(SlowBrokerHealing, StopsAfterTheWaitAndKillsOnlyAfterItsOwn) {
    SlowCluster cluster;
    EXPECT_FALSE(cluster.run(10).order);
    const auto stop = cluster.run(1).order.value_or(SlowBrokerStep::Order{});
    EXPECT_EQ(stop.node, "kafka-2");
    EXPECT_FALSE(stop.kills);
    cluster.begin_stop();
    EXPECT_FALSE(cluster.run(3600).order);
    cluster.times.kill_after = 60s;
    EXPECT_FALSE(cluster.run(60).order);
    EXPECT_TRUE(cluster.run(1).order.value_or(SlowBrokerStep::Order{}).kills);
}

TEST(SlowBrokerHealing, ADiskThatFlapsBeginsTheWaitAgain) {
    SlowCluster cluster;
    for (int round = 0; round < 50; ++round) {
        hang_disk(cluster.sick());
        EXPECT_FALSE(cluster.run(9).order);
        set_speed(cluster.sick(), 4, 1);
        EXPECT_FALSE(cluster.run(1).order);
    }
}

TEST(SlowBrokerHealing, ABrokerWhoseDiskHasRecoveredIsNotKilled) {
    SlowCluster cluster;
    cluster.times.kill_after = 10s;
    cluster.begin_stop();
    set_speed(cluster.sick(), 4, 1);
    EXPECT_FALSE(cluster.run(600).order);
}

TEST(SlowBrokerHealing, NeitherStopsNorKillsInDoubt) {
    const std::map<std::string, std::function<void(SlowCluster&)>> cases{
        {"the last in-sync replica", [](auto& it) { it.set_isr({2}); }},
        {"at min ISR", [](auto& it) { it.set_isr({2, 0}); }},
        {"a second hung disk", [](auto& it) { hang_disk(node(it.view, "kafka-0")); }},
        {"a second slow disk", [](auto& it) { set_speed(node(it.view, "kafka-0"), 900, 1); }},
        {"a broker that is down", [](auto& it) { take_down(it.view, "kafka-1"); }},
        {"a voter that lags", [](auto& it) { it.view.kafka.quorum.voters[1].follows = false; }},
        {"a hold", [](auto& it) { it.sick().on_hold = true; }},
        {"old metadata", [](auto& it) { it.has_metadata = false; }},
        {"no controller", [](auto& it) { it.view.kafka.controller.reset(); }},
        {"a roll",
         [](auto& it) {
             it.book = OperationBook({{.id = "roll-1", .state = OperationState::running}});
         }},
    };
    for (const auto& [name, change] : cases) {
        SlowCluster cluster;
        cluster.times.kill_after = 10s;
        change(cluster);
        const auto step = cluster.run(600);
        EXPECT_FALSE(step.order) << name;
        EXPECT_THAT(step.notices.back().message, ::testing::HasSubstr("does not stop")) << name;
        cluster.begin_stop();
        const auto kill = cluster.run(600);
        EXPECT_FALSE(kill.order) << name;
        EXPECT_THAT(kill.notices.back().message, ::testing::HasSubstr("does not kill")) << name;
    }
}

// Its disk is saturated, or a sync waits on a file system that has no counters.
const std::vector<std::function<void(NodeView&)>> kSicknesses{
    [](NodeView& broker) { set_speed(broker, 900, 400); }, hang_disk};

SlowCluster healthy_cluster() {
    SlowCluster cluster;
    for (auto& broker : cluster.view.nodes) {
        set_speed(broker, 4, 1);
    }
    cluster.run(5);
    return cluster;
}

TEST(SlowBrokerHealing, NeverStopsABrokerForCopyingReplicas) {
    const auto reassign = [](SlowCluster& it, const std::vector<std::int32_t>& isr, int added) {
        it.view.kafka.partitions =
            quorum_of(3, 3, {{"orders", 1, {{{2, 0, 1}, isr}}, {added}}}).kafka.partitions;
    };
    const std::map<std::string, std::function<void(SlowCluster&)>> work{
        {"after a network outage", [](auto& it) { it.set_isr({0, 1}); }},
        {"after it was stopped for its slow disk",
         [](auto& it) {
             set_speed(it.sick(), 900, 400);
             it.set_isr({0, 1});
             it.run(1);
             it.sick().state = "STARTING";
             it.run(1);
             it.sick().state = "SERVING";
         }},
        {"under a new coordinator",
         [](auto& it) {
             set_speed(it.sick(), 900, 400);
             it.set_isr({0, 1});
             it.sick().sync = NodeView().sync;
         }},
        {"the target of a reassignment", [&](auto& it) { reassign(it, {0, 1}, 2); }},
        {"its source", [&](auto& it) { reassign(it, {2, 0}, 1); }},
    };
    for (const auto& [name, begin] : work) {
        for (const auto& sicken : kSicknesses) {
            auto cluster = healthy_cluster();
            begin(cluster);
            cluster.run(1);
            sicken(cluster.sick());
            const auto step = cluster.run(3600);
            EXPECT_TRUE(!step.order && step.notices.empty()) << name;
            EXPECT_NE(find_slow_disks(cluster.view, cluster.sick()).at(0).code, kBrokerSlow)
                << name;
            cluster.set_isr({2, 0, 1});
            EXPECT_TRUE(cluster.run(90).order) << name << ": it stays slow without that work";
        }
    }
}

TEST(SlowBrokerHealing, StopsABrokerThatItsDiskHasPushedOutOfTheIsr) {
    for (const auto& sicken : kSicknesses) {
        auto cluster = healthy_cluster();
        sicken(cluster.sick());
        cluster.set_isr({0, 1});
        EXPECT_TRUE(cluster.run(12).order);
    }
}

TEST(SlowBrokerHealing, NeedsStalledRequestsForAHungDisk) {
    SlowCluster cluster;
    auto symptoms = *cluster.sick().symptoms;
    symptoms.completes_writes = true;
    cluster.sick().symptoms = std::make_shared<const agent_api::Symptoms>(symptoms);
    EXPECT_FALSE(cluster.run(30).order);
    EXPECT_EQ(find_slow_disks(cluster.view, cluster.sick()).at(0).severity, Severity::warning);
    symptoms.completes_writes = false;
    symptoms.found.push_back({.code = agent_api::kMovingBetweenDisks});
    cluster.sick().symptoms = std::make_shared<const agent_api::Symptoms>(symptoms);
    EXPECT_FALSE(cluster.run(600).order);
    cluster.sick().ready = false;
    EXPECT_FALSE(cluster.run(30).order) << "a busy broker can miss a probe";
    for (const agent_api::DiskTiming& disk :
         {agent_api::DiskTiming{.waiting = 5min}, {.waiting = 15s, .is_idle = true}}) {
        symptoms.disks = {disk};
        cluster.sick().symptoms = std::make_shared<const agent_api::Symptoms>(symptoms);
        cluster.watch.clear();
        EXPECT_TRUE(cluster.run(12).order) << "copying does not excuse a disk that really hangs";
    }
}

TEST(SlowBrokerHealing, IgnoresPartitionsThatAreUnwritableAnyway) {
    auto cluster = healthy_cluster();
    EXPECT_FALSE(find_obstacles_to_healing(cluster.view));
    cluster.view.kafka.partitions = quorum_of(3, 3,
                                              {{"orders", 2, {{{2, 0, 1}, {2, 0, 1}}}},
                                               {"pair", 2, {{{2, 0}, {2, 0}}}},
                                               {"scratch", 1, {{{2}, {2}}}}})
                                        .kafka.partitions;
    EXPECT_THAT(find_obstacles_to_healing(cluster.view).value_or(Notice{}).message,
                ::testing::HasSubstr("(pair, scratch)"));
    set_speed(cluster.sick(), 900, 400);
    EXPECT_FALSE(cluster.run(600).order) << "they are slow, but writable";
    hang_disk(cluster.sick());
    auto two_disks = *cluster.sick().symptoms;
    two_disks.disks.push_back({.path = "/more"});
    cluster.sick().symptoms = std::make_shared<const agent_api::Symptoms>(two_disks);
    EXPECT_FALSE(cluster.run(600).order) << "they may be on the other disk";
    hang_disk(cluster.sick());
    EXPECT_THAT(find_slow_disks(cluster.view, cluster.sick()).at(0).next_step,
                ::testing::ContainsRegex("ballast node stop.*2 partitions .*stay blocked"));
    EXPECT_TRUE(cluster.run(12).order);
}

TEST(SlowBrokerHealing, LeavesABrokerThatIsStarting) {
    SlowCluster cluster;
    cluster.sick().state = "RECOVERING";
    EXPECT_FALSE(cluster.run(600).order);
}

}  // namespace
}  // namespace ballast::coordinator::test
