#include "coordinator/plan/placement/move_checks.hpp"

#include <gmock/gmock.h>
#include <json/value.h>

#include "common/base/json.hpp"
#include "coordinator/operations/moves/moves.hpp"
#include "coordinator/plan/placement/rebalance_plan.hpp"
#include "tests/unit/plan/clusters.hpp"

namespace ballast::coordinator::test {
namespace {

TEST(MoveChecks, WarnOfFewerReplicasWithWhatMinIsrMeans) {
    auto view = cluster_of(4, 1, {{"orders", kOfTheLeader, {{{0, 1, 2, 3}, {0, 1, 2, 3}}}}});
    set_min_isr(view, {2, 2, 2, 2});
    const std::vector<std::pair<std::vector<std::int32_t>, std::string>> rows{
        {{0}, "is 2, but Kafka will acknowledge acks=all writes with only 1 copy"},
        {{0, 1}, "is 2. Writes with acks=all will fail whenever one replica is down"},
        {{0, 1, 2}, "fail once 2 replicas are down"}};
    for (const auto& [to, text] : rows) {
        for (const auto& options :
             {RebalanceOptions{.topic = "orders", .replicas = static_cast<int>(to.size())},
              RebalanceOptions{.given = {{.topic = "orders", .from = {}, .to = to}}}}) {
            const auto plan = plan_rebalance(view, {}, options);
            ASSERT_EQ(plan.warnings.size(), 1U) << text;
            EXPECT_THAT(plan.warnings[0].message, ::testing::HasSubstr(text));
        }
    }
    EXPECT_TRUE(
        plan_rebalance(view, {}, {.given = {{.topic = "orders", .from = {}, .to = {3, 2, 1, 0}}}})
            .warnings.empty());
}

TEST(MoveChecks, RefuseAPartitionWithoutALeader) {
    auto view = cluster_of(3, 1, {{"single", 1, {{{2}, {}}}}, {"orders", 1, {{{0, 2}, {0}}}}});
    take_down(view, "kafka-2");
    const auto plan = plan_rebalance(view, {}, {.leave = {"kafka-2"}});
    ASSERT_EQ(codes(plan.refused), std::vector<std::string>{"NO_LEADER"});
    EXPECT_EQ(plan.refused[0].partitions.names, std::vector<std::string>{"single-0"});
    EXPECT_TRUE(
        plan_rebalance(view, {}, {.leave = {"kafka-2"}, .exclude = {"single"}}).refused.empty());
}

TEST(MoveChecks, LetABrokerLeaveThatIsOnlyInTheMetadata) {
    const auto view = cluster_of(3, 1, {{"orders", 1, {{{0, 1, 7}, {0, 1}}}}});
    const auto plan = plan_rebalance(view, {}, {.leave = {"kafka-7"}});
    EXPECT_TRUE(plan.refused.empty());
    ASSERT_EQ(plan.moves.size(), 1U);
    EXPECT_THAT(plan.moves[0].to, ::testing::UnorderedElementsAre(0, 1, 2));
    EXPECT_THAT(codes(plan_rebalance(view, {}, {.leave = {"kafka-8"}}).refused),
                ::testing::Contains("NO_SUCH_NODE"));

    const auto wide = cluster_of(3, 1, {{"orders", 1, {{{0, 7, 1, 2}, {0, 1, 2}}}}});
    const auto fewer =
        plan_rebalance(wide, {}, {.leave = {"kafka-7"}, .topic = "orders", .replicas = 3});
    ASSERT_EQ(fewer.moves.size(), 1U);
    EXPECT_THAT(fewer.moves[0].to, ::testing::UnorderedElementsAre(0, 1, 2));
}

TEST(MoveChecks, KeepAnOperationWithinAConfigMap) {
    std::vector<PartitionMove> moves;
    std::vector<DiskMove> on_disks;
    for (int i = 0; i < static_cast<int>(kMostMoves); ++i) {
        const auto topic = fmt::format("{:x<100}", i);
        moves.push_back({.topic = topic, .from = {1, 2, 3}, .to = {4, 2, 3}, .bytes = i});
        on_disks.push_back({.topic = topic, .from = "/a", .to = "/b", .bytes = i});
    }
    const auto stored = [&](bool of_disks) {
        const Moves all{.all = std::make_shared<const std::vector<PartitionMove>>(
                            of_disks ? std::vector<PartitionMove>() : moves),
                        .on_disks = of_disks
                                        ? std::make_shared<const std::vector<DiskMove>>(on_disks)
                                        : nullptr};
        return to_json(to_json_value(all)).size();
    };
    ASSERT_GT(stored(false), std::size_t{1} << 20U);
    const auto later = keep_what_fits(moves);
    EXPECT_EQ(later + moves.size(), kMostMoves);
    EXPECT_EQ(std::ranges::min(moves, {}, &PartitionMove::bytes).bytes,
              static_cast<std::int64_t>(later));
    EXPECT_LE(stored(false), kMostJournalBytes);
    EXPECT_GT(keep_what_fits(on_disks), 0U);
    EXPECT_LE(stored(true), kMostJournalBytes);
}

}  // namespace
}  // namespace ballast::coordinator::test
