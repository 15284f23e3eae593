#include "coordinator/plan/stops/controller_rule.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/unit/plan/clusters.hpp"

namespace ballast::coordinator {
namespace {

using test::codes;
using test::quorum_of;
using testing::ElementsAre;
using testing::IsEmpty;

std::vector<std::string> against_stop_of(const ClusterView& view, std::vector<std::string> names) {
    return codes(may_stop_controllers(view, names, {}).blockers);
}

TEST(ControllerRule, StopsOneControllerAtATimeEvenOfFive) {
    const auto view = quorum_of(5, 5, {});
    EXPECT_THAT(against_stop_of(view, {"kafka-1"}), IsEmpty());
    EXPECT_THAT(against_stop_of(view, {"kafka-1", "kafka-2"}), ElementsAre("CONTROLLERS_NO_SPARE"));
}

TEST(ControllerRule, NamesAllRequestedNodesWhenTheQuorumWouldBeLost) {
    const std::vector<std::string> names{"kafka-0", "kafka-1"};
    const auto blockers = may_stop_controllers(quorum_of(3, 3, {}), names, {}).blockers;
    ASSERT_THAT(codes(blockers), ElementsAre("CONTROLLERS_NO_MAJORITY", "CONTROLLERS_NO_SPARE"));
    EXPECT_EQ(blockers[0].message,
              "stopping kafka-0, kafka-1 would leave only 1 of 3 controllers serving, but a quorum "
              "needs 2");
}

// The leader's word is a moment old: it still calls it a follower.
TEST(ControllerRule, AFrozenControllerCountsAsDown) {
    auto three = quorum_of(3, 3, {});
    test::node(three, "kafka-2").state = "FROZEN";
    EXPECT_THAT(ensemble_of(three, Role::kafka).down, ElementsAre("kafka-2"));
    EXPECT_THAT(against_stop_of(three, {"kafka-1"}), ElementsAre("CONTROLLERS_NO_MAJORITY"));
    EXPECT_THAT(against_stop_of(three, {"kafka-2"}), IsEmpty()) << "its own restart mends it";
    auto five = quorum_of(5, 5, {});
    test::node(five, "kafka-2").state = "FROZEN";
    EXPECT_THAT(against_stop_of(five, {"kafka-1"}), ElementsAre("CONTROLLERS_NO_SPARE"));
}

TEST(ControllerRule, SaysNothingOfBrokersThatDoNotVote) {
    auto view = quorum_of(5, 3, {});
    view.kafka.quorum.voters[2].follows = false;
    EXPECT_THAT(against_stop_of(view, {"kafka-3", "kafka-4"}), IsEmpty());
    EXPECT_THAT(against_stop_of(test::cluster_of(3, 3, {}), {"kafka-1", "kafka-2"}), IsEmpty());
}

TEST(Ensembles, OnTheWayFromZooKeeperAreBothNeeded) {
    const auto before = test::cluster_of(3, 3, {});
    auto view = quorum_of(3, 3, {}, true);
    EXPECT_EQ(ensembles_of(before).size(), 1U);
    EXPECT_EQ(ensembles_of(view).size(), 1U);
    view.zookeeper = before.zookeeper;
    const auto both = ensembles_of(view);
    ASSERT_EQ(both.size(), 2U);
    EXPECT_EQ(both[0].code("NO_SPARE"), "ZOOKEEPER_NO_SPARE");
    EXPECT_EQ(both[1].code("NO_SPARE"), "CONTROLLERS_NO_SPARE");
}

TEST(Ensembles, AnyBrokerThatServesLeadsToAControllerOnANodeOfItsOwn) {
    auto view = quorum_of(2, 3, {}, true);
    test::node(view, "kafka-0").ready = false;
    ASSERT_NE(way_to_controller(view), nullptr);
    EXPECT_EQ(way_to_controller(view)->name, "kafka-1");
    test::node(view, "kafka-1").ready = false;
    EXPECT_EQ(way_to_controller(view), nullptr);
}

}  // namespace
}  // namespace ballast::coordinator
