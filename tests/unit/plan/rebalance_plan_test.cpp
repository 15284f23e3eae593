#include "coordinator/plan/placement/rebalance_plan.hpp"

#include <gmock/gmock.h>

#include "tests/unit/plan/clusters.hpp"

namespace ballast::coordinator::test {
namespace {

using ::testing::Contains;
using ::testing::ElementsAre;
using ::testing::Field;
using ::testing::IsEmpty;

const std::vector<TopicOf> kTopics{{"orders", 2, {{{0, 1}, {0, 1}}, {{1, 0}, {1, 0}}}},
                                   {"other", 1, {{{0}, {0}}, {{1}, {1}}}}};

std::map<std::int32_t, DiskUse> disks() {
    DiskUse use;
    use.partitions["orders"] = {1000, 1000};
    use.partitions["other"] = {500, 500};
    return {{0, use}, {1, use}};
}

std::vector<std::string> refusals(const RebalanceOptions& options, const ClusterView& view) {
    return codes(plan_rebalance(view, disks(), options).refused);
}

TEST(RebalancePlan, NamesWhatMovesAndWhatThatTakes) {
    const auto plan = plan_rebalance(cluster_of(4, 1, kTopics), disks(), {.leave = {"kafka-0"}});
    EXPECT_THAT(plan.refused, IsEmpty());
    EXPECT_GE(plan.bytes, 2500) << "what kafka-0 has";
    EXPECT_THAT(plan.nodes, Contains("kafka-0"));
    for (const auto& move : plan.moves) {
        EXPECT_THAT(move.to, ::testing::Not(Contains(0)));
    }
    EXPECT_THAT(plan.moves, Contains(Field(&PartitionMove::topic, "other")));
}

TEST(RebalancePlan, WeighsBrokersByTheSizeOfTheirDisks) {
    TopicOf topic{"orders", 1, {}};
    for (int i = 0; i < 120; ++i) {
        topic.partitions.push_back({{i % 4, (i + 1) % 4}, {i % 4, (i + 1) % 4}});
    }
    const auto replicas_on_last = [&](std::optional<std::int64_t> gigabytes) {
        std::map<std::int32_t, DiskUse> use;
        for (int id = 0; id < 4; ++id) {
            use[id].partitions["orders"].assign(120, 1'000'000);
            if (id < 3 || gigabytes) {
                use[id].total_bytes = use[id].free_bytes = (id < 3 ? 100 : *gigabytes) << 30U;
            }
        }
        std::int64_t count = 60;
        for (const auto& move : plan_rebalance(cluster_of(4, 1, {topic}), use, {}).moves) {
            count += std::ranges::count(move.to, 3) - std::ranges::count(move.from, 3);
        }
        return static_cast<double>(count);
    };
    EXPECT_EQ(replicas_on_last(105), 60);
    EXPECT_EQ(replicas_on_last(std::nullopt), 60);
    EXPECT_NEAR(replicas_on_last(200), 96, 10);
    EXPECT_NEAR(replicas_on_last(50), 34, 4);
    EXPECT_NEAR(replicas_on_last(10'000), 120, 12) << "it holds each partition at most once";
}

TEST(RebalancePlan, PutsNoReplicasOnABrokerWithAnotherConfiguration) {
    auto view = cluster_of(3, 1, kTopics);
    node(view, "kafka-0").incarnation = node(view, "kafka-2").incarnation = "1:2:boot";
    view.strays.nodes = {{.name = "kafka-2", .revision = "", .keys = {"kafka.listeners"}}};
    EXPECT_THAT(refusals({.leave = {"kafka-0"}}, view), ElementsAre("NODE_CONFIG_DIFFERS"));
    view.strays.nodes[0].keys.clear();
    EXPECT_THAT(refusals({.leave = {"kafka-0"}}, view), ElementsAre("NODE_CONFIG_UNKNOWN"));
    view.strays.nodes[0].name = "kafka-0";
    EXPECT_THAT(refusals({.leave = {"kafka-0"}}, view), IsEmpty()) << "it may give them up";
}

TEST(RebalancePlan, NamesACordonedBrokerInNoNewReplicaList) {
    const auto view = cluster_of(5, 1, kTopics);
    for (const int cordoned : {1, 2}) {
        auto use = disks();
        use[cordoned].directories.directories = {{.is_cordoned = true}};
        for (const auto& options : {RebalanceOptions{}, RebalanceOptions{.leave = {"kafka-0"}}}) {
            const auto plan = plan_rebalance(view, use, options);
            EXPECT_THAT(plan.refused, IsEmpty());
            EXPECT_THAT(plan.cordoned, ElementsAre(fmt::format("kafka-{}", cordoned)));
            for (const auto& move : plan.moves) {
                EXPECT_THAT(move.to, ::testing::Not(Contains(cordoned)));
            }
        }
        const RebalanceOptions given{
            .given = {{.topic = "orders", .partition = 1, .from = {}, .to = {cordoned, 3}}}};
        EXPECT_THAT(codes(plan_rebalance(view, use, given).refused),
                    ElementsAre("BROKER_CORDONED"));
    }
}

TEST(RebalancePlan, SaysWhyNot) {
    const auto view = cluster_of(3, 1, kTopics);
    EXPECT_THAT(refusals({.leave = {"kafka-7"}}, view), ElementsAre("NO_SUCH_NODE"));
    EXPECT_THAT(refusals({.exclude = {"nope"}}, view), ElementsAre("NO_SUCH_TOPIC"));
    EXPECT_THAT(refusals({.leave = {"kafka-1", "kafka-2"}}, view), ElementsAre("NO_PLACE"));
    EXPECT_THAT(refusals({.topic = "orders", .replicas = 4}, view), ElementsAre("NO_PLACE"));
    EXPECT_THAT(refusals({.topic = "orders", .replicas = 1}, view), ElementsAre("UNDER_MIN_ISR"));
    auto moving = kTopics;
    moving[0].adding = {1};
    EXPECT_THAT(refusals({}, cluster_of(3, 1, moving)), ElementsAre("REASSIGNING"));
    auto down = view;
    take_down(down, "kafka-1");
    EXPECT_THAT(refusals({}, down), ElementsAre("BROKER_DOWN"));
    EXPECT_THAT(refusals({.leave = {"kafka-1"}}, down), ElementsAre("NO_LEADER"));
    EXPECT_THAT(refusals({.leave = {"kafka-1"}, .exclude = {"other"}}, down), IsEmpty())
        << "what is left makes new ones";
}

TEST(RebalancePlan, TakesThePlanOfOthers) {
    const auto view = cluster_of(3, 1, kTopics);
    const auto with = [](std::string topic, std::vector<std::int32_t> replicas) {
        return RebalanceOptions{.given = {{.topic = std::move(topic),
                                           .partition = 1,
                                           .from = {},
                                           .to = std::move(replicas)}}};
    };
    const auto plan = plan_rebalance(view, disks(), with("orders", {2, 0}));
    ASSERT_EQ(plan.moves.size(), 1U);
    EXPECT_THAT(plan.moves[0].from, ElementsAre(1, 0));
    EXPECT_EQ(plan.bytes, 1000);
    EXPECT_EQ(plan.before.least, 0) << "kafka-2 is empty";
    EXPECT_GT(plan.after.least, 0);
    EXPECT_THAT(refusals(with("nope", {1}), view), ElementsAre("NO_SUCH_PARTITION"));
    EXPECT_THAT(refusals(with("orders", {9}), view), ElementsAre("NO_SUCH_BROKER"));
}

TEST(RebalancePlan, TellsWhatBrokersThatLeaveStillHave) {
    const auto view = cluster_of(3, 1, kTopics);
    auto use = disks();
    const auto held_by = [&](std::vector<std::string> leave) {
        return plan_rebalance(view, use, {.leave = std::move(leave)}).held.names;
    };
    EXPECT_THAT(held_by({"kafka-2"}), IsEmpty());
    EXPECT_THAT(held_by({"kafka-1"}), ElementsAre("orders-0", "orders-1", "other-0", "other-1"));
    use[2].partitions["orders"] = {-1, 0};
    EXPECT_THAT(held_by({"kafka-2"}), ElementsAre("orders-1")) << "on its disk";
    EXPECT_THAT(held_by({}), IsEmpty());
}

TEST(RebalancePlan, LetsABrokerLeaveAlthoughTheCanaryHasGrownOntoIt) {
    const TopicOf canary{"__ballast_canary", 1, {{{0, 1}, {0, 1}}}};
    const RebalanceOptions leave{.leave = {"kafka-1"}};
    const auto plan =
        plan_rebalance(cluster_of(2, 1, {canary, kTopics[1]}), {{0, {}}, {1, {}}}, leave);
    EXPECT_THAT(plan.refused, IsEmpty());
    EXPECT_THAT(plan.moves, ElementsAre(Field(&PartitionMove::topic, "other")));
    EXPECT_THAT(plan.held.names, ElementsAre("other-1"));
}

TEST(RebalancePlan, IgnoresARemovedBrokerThatHasOnlyTheCanary) {
    const TopicOf canary{"__ballast_canary", 1, {{{0, 5}, {0}}}};
    const RebalanceOptions leave{.leave = {"kafka-1"}};
    const auto plan = plan_rebalance(cluster_of(3, 1, {canary, kTopics[0]}), disks(), leave);
    EXPECT_THAT(plan.refused, IsEmpty());
    EXPECT_THAT(plan.cordoned, IsEmpty());
    EXPECT_THAT(plan.moves, ::testing::SizeIs(2));
    for (const auto& move : plan.moves) {
        EXPECT_THAT(move.to, ::testing::UnorderedElementsAre(0, 2));
    }
    const TopicOf stranded{"orders", 1, {{{0, 5}, {0}}}};
    EXPECT_THAT(refusals(leave, cluster_of(3, 1, {canary, stranded})), ElementsAre("BROKER_DOWN"));
}

TEST(RebalancePlan, MovesNoCanaryPartitionThatWouldKeepARemovedBroker) {
    const TopicOf canary{"__ballast_canary", 2, {{{0, 1, 5}, {0, 1}}}};
    const auto plan =
        plan_rebalance(cluster_of(3, 1, {canary, kTopics[0]}), disks(), {.leave = {"kafka-1"}});
    EXPECT_THAT(plan.refused, IsEmpty());
    EXPECT_THAT(plan.moves, ElementsAre(Field(&PartitionMove::topic, "orders"),
                                        Field(&PartitionMove::topic, "orders")));
}

TEST(RebalancePlan, FillsNoDisk) {
    auto use = disks();
    for (const int id : {2, 3}) {
        use[id].total_bytes = 10'000;
        use[id].free_bytes = 1'200;  // a tenth stays free
    }
    EXPECT_THAT(
        codes(plan_rebalance(cluster_of(4, 1, kTopics), use, {.leave = {"kafka-0"}}).refused),
        ElementsAre("NO_PLACE"));
}

}  // namespace
}  // namespace ballast::coordinator::test
