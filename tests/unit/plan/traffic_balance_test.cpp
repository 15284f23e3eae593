// Rebalance plans for skewed client traffic and for large topics.
#include <gmock/gmock.h>
#include <numeric>
#include <random>
#include "coordinator/plan/placement/rebalance_plan.hpp"
#include "tests/unit/base/seed_count.hpp"
#include "tests/unit/plan/clusters.hpp"

namespace ballast::coordinator::test {
namespace {

struct LoadedCluster {
    int brokers = 4;
    std::vector<TopicOf> topics = {};
    DiskUse use{.traffic = std::unordered_map<std::string, double>()};

    void add(
        int partitions, double traffic,
        const std::function<std::vector<std::int32_t>(int)>& replicas,
        const std::function<std::int64_t()>& size = [] { return 100'000'000; }) {
        auto& topic = topics.emplace_back(std::to_string(topics.size()), 1);
        for (int i = 0; i < partitions; ++i) {
            const auto placed = replicas(i);
            topic.partitions.emplace_back(placed, placed);
            use.partitions[topic.name].push_back(size());
        }
        (*use.traffic)[topic.name] = traffic;
    }

    RebalancePlan rebalance(const RebalanceOptions& options = {}) {
        std::map<std::int32_t, DiskUse> disks;
        for (int id = 0; id < brokers; ++id) {
            disks[id] = use;
        }
        auto plan = plan_rebalance(cluster_of(brokers, 3, topics), disks, options);
        for (const auto& move : plan.moves) {
            topics.at(std::stoul(move.topic))
                .partitions.at(static_cast<std::size_t>(move.partition)) = {move.to, move.to};
        }
        return plan;
    }
};

double traffic_deviation(const RebalancePlan& plan) {
    double even = 0;
    for (const auto& broker : plan.brokers) {
        even += broker.after.traffic / static_cast<double>(plan.brokers.size());
    }
    double worst = 0;
    for (const auto& broker : plan.brokers) {
        worst = std::max(worst, std::abs(broker.after.traffic / even - 1));
    }
    return worst;
}

// The leaders are 5/1/1/5, and the replicas are even.
std::vector<std::int32_t> skewed_leaders(int i) {
    return i < 5    ? std::vector{0, 1}
           : i == 5 ? std::vector{1, 0}
           : i == 6 ? std::vector{2, 3}
                    : std::vector{3, 2};
}

TEST(TrafficBalance, MovesOnlyLeadersWhereThatIsEnough) {
    for (const double traffic : {1e6, 0.0}) {  // An idle topic is spread because it is large.
        LoadedCluster cluster;
        cluster.add(12, traffic, skewed_leaders);
        EXPECT_TRUE(cluster.rebalance({.exclude = {"0"}}).moves.empty());
        const auto plan = cluster.rebalance();
        EXPECT_EQ(plan.moves.size(), 4U);
        EXPECT_EQ(plan.bytes, 0);
        for (const auto& broker : plan.brokers) {
            EXPECT_EQ(broker.after.leaders, 3U);
        }
        EXPECT_TRUE(cluster.rebalance().moves.empty());
    }
}

TEST(TrafficBalance, CopiesASmallBusyTopicToBrokersThatLackIt) {
    LoadedCluster cluster;
    cluster.add(
        100, 1e6, [](int i) { return std::vector{i % 2, 1 - i % 2}; }, [] { return 1'000'000; });
    cluster.add(100, 0, [](int i) { return std::vector{i % 4, (i + 1) % 4}; });
    EXPECT_EQ(LoadedCluster(cluster).rebalance({.leaders = true}).bytes, 0);
    const auto plan = cluster.rebalance();
    EXPECT_LE(traffic_deviation(plan), 0.10);
    EXPECT_LE(plan.bytes, plan.bound * 11 / 10);
    EXPECT_TRUE(cluster.rebalance().moves.empty());
}

TEST(TrafficBalance, SpreadsLargeTopicsAlthoughTheTotalsAreEven) {
    LoadedCluster cluster;
    cluster.add(64, 1e6, [](int i) { return std::vector{i % 2, 1 - i % 2}; });
    cluster.add(64, 0, [](int i) { return std::vector{2 + i % 2, 3 - i % 2}; });
    const auto plan = cluster.rebalance();
    EXPECT_LE(traffic_deviation(plan), 0.10);
    EXPECT_LE(plan.bytes, plan.bound * 11 / 10);
    EXPECT_GE(plan.after.least, 0.95);
    EXPECT_TRUE(cluster.rebalance().moves.empty());
}

TEST(TrafficBalance, DoesNotChaseOneHotPartition) {
    LoadedCluster cluster;
    cluster.add(1, 1e7, [](int) { return std::vector{0, 1}; }, [] { return 1000; });
    cluster.add(100, 0, [](int i) { return std::vector{i % 4, (i + 1) % 4}; });
    EXPECT_TRUE(cluster.rebalance().moves.empty());
}

TEST(TrafficBalance, SkewedScaleOutsMeetTheGoalsAndThenRest) {
    double worst_ratio = 0;
    for (unsigned seed = 0; seed < seed_count(200); ++seed) {
        std::mt19937 random(seed);
        std::vector<std::int32_t> old(3 + seed % 7);
        std::iota(old.begin(), old.end(), 0);
        LoadedCluster cluster{.brokers = static_cast<int>(old.size() + 1 + seed % 3)};
        for (int rank = 1; rank <= 30; ++rank) {
            const auto mean = 1'000'000'000 / (1 + random() % 30);
            cluster.add(
                48, 1e7 / (rank * rank),
                [&](int) {
                    std::ranges::shuffle(old, random);
                    return std::vector(old.begin(), old.begin() + 3);
                },
                [&] { return mean / 2 + random() % mean; });
        }
        const auto plan = cluster.rebalance();
        EXPECT_LE(traffic_deviation(plan), 0.10) << seed;
        worst_ratio = std::max(worst_ratio,
                               static_cast<double>(plan.bytes) / static_cast<double>(plan.bound));
        for (auto& [topic, traffic] : *cluster.use.traffic) {
            traffic *= 1 + static_cast<double>(random() % 10) / 1000;
        }
        EXPECT_EQ(cluster.rebalance().moves.size(), 0U) << seed;
    }
    fmt::print("the most bytes moved, relative to the lower bound: {:.3f}\n", worst_ratio);
    EXPECT_LE(worst_ratio, 1.10);
}

}  // namespace

}  // namespace ballast::coordinator::test
