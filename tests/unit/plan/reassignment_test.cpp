#include "coordinator/plan/placement/reassignment.hpp"

#include <gmock/gmock.h>

#include <algorithm>
#include <random>
#include <set>

namespace ballast::coordinator {
namespace {

using ::testing::ElementsAre;
using ::testing::IsEmpty;

using Replicas = std::vector<std::int32_t>;

PartitionTable table_of(int brokers, const std::vector<Replicas>& partitions) {
    PartitionTableBuilder table;
    for (int broker = 0; broker < brokers; ++broker) {
        table.add_broker(broker);
    }
    table.begin_topic("t", false, std::nullopt);
    for (std::size_t i = 0; i < partitions.size(); ++i) {
        EXPECT_TRUE(table.add_partition({.partition = static_cast<std::int32_t>(i),
                                         .replicas = partitions[i],
                                         .isr = partitions[i],
                                         .adding = {},
                                         .removing = {},
                                         .leader = partitions[i].front()}));
    }
    return std::move(table).build();
}

std::vector<BrokerSpace> in_racks(const std::vector<int>& racks) {
    std::vector<BrokerSpace> brokers;
    for (const int rack : racks) {
        brokers.push_back({.rack = static_cast<std::uint16_t>(rack)});
    }
    return brokers;
}

// The racks of brokers by their ids are equal thirds.
std::vector<BrokerSpace> in_thirds(int brokers) {
    std::vector<int> racks;
    for (int broker = 0; broker < brokers; ++broker) {
        racks.push_back(broker % 3);
    }
    return in_racks(racks);
}

// `count` partitions with a replica in each third.
std::vector<Replicas> spread_over(int brokers, int count) {
    std::vector<Replicas> out;
    for (int i = 0; i < count; ++i) {
        const int first = i / 3 * 3 % brokers;
        Replicas replicas{first, first + 1, first + 2};
        std::rotate(replicas.begin(), replicas.begin() + i % 3, replicas.end());
        out.push_back(replicas);
    }
    return out;
}

TEST(Reassignment, MovesNothingWhereAllIsEven) {
    const auto table = table_of(6, spread_over(6, 60));
    const std::vector<std::int64_t> sizes(60, 1000);
    const auto plan = plan_reassignment({.table = table, .sizes = sizes, .brokers = in_thirds(6)});
    EXPECT_THAT(plan.moves, IsEmpty());
    EXPECT_EQ(plan.bytes, 0);
    EXPECT_EQ(plan.bound, 0);
}

TEST(Reassignment, GivesNewBrokersTheirPartAndNoMore) {
    const auto table = table_of(6, spread_over(3, 300));
    const std::vector<std::int64_t> sizes(300, 1000);
    const auto plan = plan_reassignment({.table = table, .sizes = sizes, .brokers = in_thirds(6)});
    EXPECT_GE(plan.after.least, 0.95);
    EXPECT_LE(plan.after.most, 1.05);
    EXPECT_LE(static_cast<double>(plan.bytes), 1.02 * static_cast<double>(plan.bound));
    std::vector<int> leads(6);
    for (std::uint32_t place = 0; place < 300; ++place) {
        const auto moved = std::ranges::find(plan.moves, place, &NewReplicas::place);
        ++leads.at(moved == plan.moves.end() ? table.replicas(place).front()
                                             : moved->replicas.front());
    }
    EXPECT_GE(std::ranges::min(leads), 45);
    EXPECT_LE(std::ranges::max(leads), 55);
}

TEST(Reassignment, EmptiesBrokersThatTakeNone) {
    const auto table = table_of(6, spread_over(6, 60));
    const std::vector<std::int64_t> sizes(60, 1000);
    auto brokers = in_thirds(6);
    brokers[5].takes = false;
    const auto plan = plan_reassignment({.table = table, .sizes = sizes, .brokers = brokers});
    EXPECT_EQ(plan.bytes, 30 * 1000) << "what was there";
    EXPECT_EQ(plan.bound, plan.bytes);
    for (const auto& move : plan.moves) {
        EXPECT_THAT(move.replicas, ::testing::Not(::testing::Contains(5)));
    }
    EXPECT_EQ(plan.moves.size(), 30U);
}

TEST(Reassignment, CountsEmptyPartitions) {
    const auto table = table_of(6, spread_over(3, 60));
    const std::vector<std::int64_t> sizes(60, 0);
    const auto plan = plan_reassignment({.table = table, .sizes = sizes, .brokers = in_thirds(6)});
    std::vector<int> has(6);
    for (const auto& move : plan.moves) {
        for (const auto broker : move.replicas) {
            has[broker] += broker > 2 ? 1 : 0;
        }
    }
    EXPECT_THAT(has, ElementsAre(0, 0, 0, 29, 29, 29)) << "half, less the tolerance";
}

TEST(Reassignment, BringsReplicasOfOneRackApart) {
    const auto table = table_of(3, {{0, 1}, {1, 0}});
    const std::vector<std::int64_t> sizes(2, 1000);
    const auto plan =
        plan_reassignment({.table = table, .sizes = sizes, .brokers = in_racks({0, 0, 1})});
    EXPECT_THAT(plan.moves, ElementsAre(NewReplicas{.place = 0, .replicas = {0, 2}},
                                        NewReplicas{.place = 1, .replicas = {1, 2}}));
}

TEST(Reassignment, ChangesTheNumberOfReplicas) {
    const auto table = table_of(3, {{0}, {1}, {2}});
    const std::vector<std::int64_t> sizes(3, 1000);
    auto more = plan_reassignment(
        {.table = table, .sizes = sizes, .brokers = in_racks({0, 1, 2}), .replicas = {3}});
    ASSERT_EQ(more.moves.size(), 3U);
    for (const auto& move : more.moves) {
        EXPECT_EQ(move.replicas.size(), 3U);
    }
    EXPECT_EQ(more.bytes, 6000);
    const auto full = table_of(3, {{0, 1, 2}, {1, 2, 0}, {2, 0, 1}});
    const auto fewer = plan_reassignment(
        {.table = full, .sizes = sizes, .brokers = in_racks({0, 1, 2}), .replicas = {2}});
    ASSERT_EQ(fewer.moves.size(), 3U);
    EXPECT_EQ(fewer.bytes, 0);
    for (const auto& move : fewer.moves) {
        EXPECT_EQ(move.replicas.size(), 2U);
        EXPECT_EQ(move.replicas.front(), full.replicas(move.place).front());
    }
}

TEST(Reassignment, SaysWhatFindsNoPlace) {
    const auto table = table_of(3, {{0, 1, 2}, {0, 1}});
    const std::vector<std::int64_t> sizes(2, 1000);
    auto brokers = in_racks({0, 1, 2});
    brokers[0].takes = false;
    const auto plan = plan_reassignment({.table = table, .sizes = sizes, .brokers = brokers});
    EXPECT_THAT(plan.stuck, ElementsAre(0)) << "two brokers cannot have three replicas";
    brokers[2].room = 999;
    EXPECT_THAT(plan_reassignment({.table = table, .sizes = sizes, .brokers = brokers}).stuck,
                ElementsAre(0, 1));
}

TEST(Reassignment, LeavesWhatIsToStay) {
    const auto table = table_of(6, spread_over(3, 60));
    const std::vector<std::int64_t> sizes(60, 1000);
    const auto plan = plan_reassignment(
        {.table = table, .sizes = sizes, .brokers = in_thirds(6), .stays = {true}});
    EXPECT_THAT(plan.moves, IsEmpty());
}

TEST(Reassignment, MovesLeadersAlone) {
    std::vector<Replicas> partitions(60, {0, 1, 2});
    const auto table = table_of(3, partitions);
    const std::vector<std::int64_t> sizes(60, 1000);
    const auto plan = plan_leaders({.table = table, .sizes = sizes, .brokers = in_thirds(3)});
    EXPECT_EQ(plan.bytes, 0);
    std::vector<int> leads{20 + 40 - static_cast<int>(plan.moves.size()), 0, 0};
    for (const auto& move : plan.moves) {
        EXPECT_EQ(std::set(move.replicas.begin(), move.replicas.end()).size(), 3U);
        ++leads.at(move.replicas.front());
    }
    EXPECT_LE(std::ranges::max(leads), 21);
}

struct Shape {
    int before;
    int after;
    int partitions;
    bool heavy;  // a few are much larger than the others
};

class ReassignmentOf : public ::testing::TestWithParam<Shape> {};

TEST_P(ReassignmentOf, MovesHardlyMoreThanItHasTo) {
    const auto [before, after, partitions, heavy] = GetParam();
    std::mt19937_64 random(7);
    const auto table = table_of(std::max(before, after), spread_over(before, partitions));
    std::vector<std::int64_t> sizes(static_cast<std::size_t>(partitions));
    for (auto& size : sizes) {
        const auto some = std::uniform_int_distribution<std::int64_t>(1, 1000)(random);
        size = heavy ? 1'000'000 / some : some * 1000;
    }
    auto brokers = in_thirds(std::max(before, after));
    for (int broker = after; broker < before; ++broker) {
        brokers[static_cast<std::size_t>(broker)].takes = false;
    }
    const auto plan = plan_reassignment({.table = table, .sizes = sizes, .brokers = brokers});
    EXPECT_LE(static_cast<double>(plan.bytes), 1.10 * static_cast<double>(plan.bound));
    EXPECT_GE(plan.after.least, 0.9);
    EXPECT_LE(plan.after.most, 1.1);
}

INSTANTIATE_TEST_SUITE_P(Table, ReassignmentOf,
                         ::testing::Values(Shape{3, 6, 300, false}, Shape{3, 6, 300, true},
                                           Shape{12, 15, 3000, true}, Shape{12, 9, 3000, true},
                                           Shape{30, 33, 3000, false}, Shape{60, 57, 6000, true},
                                           Shape{12, 12, 3000, true}));

}  // namespace
}  // namespace ballast::coordinator
