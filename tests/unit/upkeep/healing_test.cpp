// When self-healing acts, over simulated hours.
#include "coordinator/upkeep/healing.hpp"
#include <gmock/gmock.h>
#include "tests/unit/plan/clusters.hpp"

namespace ballast::coordinator::test {
namespace {

// kafka-3 has died, in a cluster with two racks.
struct HealingCluster {
    ClusterView view = cluster_of(
        4, 3, {{"orders", 1, {{{3, 0}, {0}}, {{1, 2}, {1, 2}}, {{0, 1}, {0, 1}}}}}, {"a", "b"});
    OperationBook book;
    HealingWatch watch;
    std::set<std::string> silent{"kafka-3"};
    bool has_metadata = true;
    std::optional<std::chrono::milliseconds> after = std::chrono::minutes{30};

    HealingCluster() { take_down(view, "kafka-3"); }
    NodeView& dead() { return node(view, "kafka-3"); }

    // Stops at the first request.
    HealingStep run(int minutes) {
        HealingStep step;
        for (; minutes > 0 && !step.request; --minutes) {
            view.now += std::chrono::minutes{1};
            view.wall += std::chrono::minutes{1};
            view.kafka.taken = has_metadata ? view.now : view.kafka.taken;
            for (auto& one : view.nodes) {
                one.heard = silent.contains(one.name) ? one.heard : view.now;
            }
            step = decide_healing(watch, view, book, after);
        }
        return step;
    }
};

TEST(Healing, MovesOnlyTheDeadBrokersReplicasAfterTheWait) {
    HealingCluster cluster;
    EXPECT_FALSE(cluster.run(30).request);
    const auto request = cluster.run(1).request.value();
    std::map<std::int32_t, DiskUse> disks{{0, {.partitions = {{"orders", {500, -1, 9000}}}}}};
    const auto plan = plan_rebalance(cluster.view, disks, request.rebalance);
    ASSERT_EQ(plan.moves.size(), 1U);
    EXPECT_THAT(plan.moves[0].to, ::testing::UnorderedElementsAre(0, 1));
    disks[1] = {.total_bytes = 10'000, .free_bytes = 1200};
    EXPECT_THAT(codes(plan_rebalance(cluster.view, disks, request.rebalance).refused),
                ::testing::ElementsAre("NO_PLACE"));
    EXPECT_THAT(codes(plan.refused), ::testing::IsEmpty());
}

TEST(Healing, WhenOffHealthNamesTheCommand) {
    HealingCluster cluster;
    cluster.after.reset();
    const auto step = cluster.run(600);
    EXPECT_FALSE(step.request);
    EXPECT_THAT(step.notices.at(0).next_step, ::testing::HasSubstr("rebalance --leave kafka-3"));
}

TEST(Healing, AdvisesAReplacementIfNoOtherBrokerCanTakeTheReplicas) {
    HealingCluster cluster;
    cluster.after.reset();
    cluster.view.kafka.partitions =
        cluster_of(4, 1, {{"orders", 2, {{{0, 1, 2, 3}, {0, 1, 2}}}}}).kafka.partitions;
    EXPECT_THAT(cluster.run(2).notices.at(0).next_step,
                ::testing::HasSubstr("`ballast node replace kafka-3`"));
}

TEST(Healing, NeverActsInDoubtAndThenWaitsAgain) {
    const std::map<std::string, std::function<void(HealingCluster&)>> cases{
        {"a lost rack", [](auto& it) { it.dead().rack = "c"; }},
        {"two dead brokers", [](auto& it) { take_down(it.view, "kafka-2"); }},
        {"a hold", [](auto& it) { it.dead().on_hold = true; }},
        {"a planned stop", [](auto& it) { it.dead().intent = "stopped"; }},
        {"an agent that was never reached", [](auto& it) { it.dead().heard.reset(); }},
        {"old metadata", [](auto& it) { it.has_metadata = false; }},
        {"no controller", [](auto& it) { it.view.kafka.controller.reset(); }},
        {"a roll",
         [](auto& it) {
             it.book = OperationBook({{.id = "roll-1", .state = OperationState::halted}});
         }},
        {"only the coordinator is cut off from it",
         [](auto& it) { it.view.kafka.brokers.push_back({.id = 3}); }},
        {"the coordinator is cut off from two", [](auto& it) { it.silent.insert("kafka-1"); }},
        {"it runs but is cut off from Kafka",
         [](auto& it) {
             it.silent.clear();
             it.dead().incarnation = "1";
         }},
        {"it cannot start while cut off",
         [](auto& it) {
             it.silent.clear();
             it.dead().code = "CONTROLLERS_UNREACHABLE";
         }},
    };
    for (const auto& [name, arrange] : cases) {
        HealingCluster cluster;
        cluster.run(20);
        arrange(cluster);
        EXPECT_FALSE(cluster.run(600).request) << name;
        HealingCluster repaired;
        repaired.watch = cluster.watch;
        repaired.view.now = cluster.view.now;
        EXPECT_FALSE(repaired.run(29).request) << name;
        EXPECT_TRUE(repaired.run(2).request) << name;
    }
}

TEST(Healing, IsNotRepeatedAfterACancel) {
    HealingCluster cluster;
    const auto request = cluster.run(31).request.value();
    cluster.book = OperationBook({{.id = "rebalance-1",
                                   .reason = request.reason,
                                   .by = request.by,
                                   .state = OperationState::cancelled,
                                   .ended = cluster.view.wall,
                                   .subject = request.subject}});
    const auto step = cluster.run(600);
    EXPECT_FALSE(step.request);
    EXPECT_THAT(step.notices.at(0).message, ::testing::HasSubstr("rebalance-1 was cancelled"));
}

}  // namespace

}  // namespace ballast::coordinator::test
