#include "coordinator/reconcile/actions/lost_replicas.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace ballast {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;

kafka::Partition partition(std::int32_t index, std::vector<std::int32_t> replicas,
                           std::vector<std::int32_t> isr) {
    return {.index = index, .replicas = std::move(replicas), .isr = std::move(isr)};
}

// Brokers 0 and 1 live, 2 and 3 do not.
kafka::Metadata metadata(std::vector<kafka::Partition> partitions) {
    return {.brokers = {{.id = 0, .host = {}, .port = 0, .rack = {}},
                        {.id = 1, .host = {}, .port = 0, .rack = {}}},
            .topics = {{.name = "orders", .id = {}, .partitions = std::move(partitions)}}};
}

TEST(LostReplicas, AreThoseOfWhichNobodyElseHasAll) {
    const auto lost = find_lost_replicas(
        metadata({partition(0, {0, 2}, {0}), partition(1, {2, 0}, {2, 0}), partition(2, {2}, {2}),
                  partition(3, {2, 1}, {2}), partition(4, {2, 3}, {2})}),
        2);
    ASSERT_EQ(lost.behind.size(), 1U);
    EXPECT_THAT(lost.behind.front().partitions, ElementsAre(3));
    EXPECT_THAT(lost.alone, ElementsAre("orders-2"));
    EXPECT_THAT(lost.away, ElementsAre("orders-4"));
    EXPECT_THAT(lost.away_brokers, ElementsAre(3));
}

TEST(LostReplicas, OfManyTheFirstAreNamed) {
    std::vector<kafka::Partition> all;
    for (int i = 0; i < 25; ++i) {
        all.push_back(partition(i, {2}, {2}));
    }
    const auto page = lost_replicas_page(find_lost_replicas(metadata(std::move(all)), 2));
    EXPECT_THAT(page, HasSubstr("orders-19: no other replica survives"));
    EXPECT_THAT(page, HasSubstr("and 5 more"));
    EXPECT_TRUE(find_lost_replicas(metadata({}), 2).empty());
}

TEST(LostReplicas, ABrokerThatIsNoLongerANodeCanBeNamedAsLost) {
    const auto ids = lost_broker_ids({"kafka-7"});
    ASSERT_TRUE(ids);
    const auto lost =
        find_lost_replicas(metadata({partition(0, {2, 1, 7}, {2})}), 2, {.also_lost = *ids});
    EXPECT_TRUE(lost.away.empty());
    EXPECT_FALSE(lost_broker_ids({"zookeeper-1"}));
    EXPECT_FALSE(lost_broker_ids({"kafka-4294967297"}));
}

}  // namespace
}  // namespace ballast
