#include "coordinator/plan/health/evenness.hpp"

#include <gmock/gmock.h>

#include "tests/unit/plan/clusters.hpp"

namespace ballast::coordinator::test {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

std::vector<TopicOf> twenty(const std::vector<std::int32_t>& replicas) {
    return {{"t", 1, std::vector(20, std::pair(replicas, replicas))}};
}

TEST(Evenness, RecommendsNoRebalanceDuringAReassignment) {
    auto topics = twenty({0, 1});
    topics.push_back({"u", 1, {{{0, 1, 2}, {0, 2}}}, {1}, {2}});
    const auto found = find_unevenness(cluster_of(3, 1, topics));
    ASSERT_THAT(codes(found), ElementsAre("BROKERS_UNEVEN"));
    EXPECT_THAT(found.front().next_step, HasSubstr("wait for the reassignment"));
}

TEST(Evenness, TellsOfABrokerThatHasNothing) {
    const auto found = find_unevenness(cluster_of(3, 1, twenty({0, 1})));
    ASSERT_THAT(codes(found), ElementsAre("BROKERS_UNEVEN"));
    EXPECT_THAT(found.front().message, HasSubstr("13 replicas on average, but kafka-2 has 0"));
    EXPECT_THAT(found.front().next_step, HasSubstr("ballast rebalance"));
    EXPECT_THAT(find_unevenness(cluster_of(2, 1, twenty({0, 1}))), IsEmpty());
    EXPECT_THAT(find_unevenness(cluster_of(3, 1, {{"t", 1, {{{0}, {0}}}}})), IsEmpty()) << "few";
}

TEST(Evenness, TellsOfReplicasInOneRack) {
    const auto view = cluster_of(4, 1, twenty({0, 2}), {"a", "b"});
    const auto found = codes(find_unevenness(view));
    EXPECT_THAT(found, ::testing::Contains("RACKS_UNUSED"));
    EXPECT_THAT(find_unevenness(cluster_of(2, 1, twenty({0, 1}), {"a", "b"})), IsEmpty());
}

TEST(Evenness, CountsTheBrokersThatAreDown) {
    auto view = cluster_of(3, 1, twenty({0, 1, 2}));
    take_down(view, "kafka-1");
    take_down(view, "kafka-2");
    EXPECT_THAT(find_unevenness(view), IsEmpty());
}

}  // namespace
}  // namespace ballast::coordinator::test
