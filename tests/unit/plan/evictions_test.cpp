#include "coordinator/plan/stops/evictions.hpp"

#include <gmock/gmock.h>

#include "coordinator/plan/stops/departures.hpp"
#include "tests/unit/plan/clusters.hpp"

namespace ballast::coordinator {
namespace {

std::vector<test::TopicOf> topic_with_isr(std::vector<std::int32_t> isr) {
    return {{"orders", 2, {{{0, 1, 2}, std::move(isr)}}}};
}

TEST(EvictionBudget, IsOpenOnlyIfAnyNodeOfTheRoleCanBeSpared) {
    auto view = test::cluster_of(3, 3, topic_with_isr({0, 1, 2}));
    EXPECT_EQ(eviction_budget(view, Role::kafka), 1);
    EXPECT_EQ(eviction_budget(view, Role::zookeeper), 1);
    view.kafka.taken.reset();
    EXPECT_EQ(eviction_budget(view, Role::kafka), 0);
    view = test::cluster_of(3, 3, topic_with_isr({1, 2}));
    EXPECT_EQ(eviction_budget(view, Role::kafka), 0) << "kafka-0 is Ready but not in sync";
    EXPECT_EQ(eviction_budget(view, Role::zookeeper), 1);
}

TEST(EvictionBudget, OfOneRoleDoesNotWaitForAnother) {
    auto view = test::cluster_of(3, 3, topic_with_isr({0, 1, 2}));
    test::take_down(view, "zookeeper-1");
    EXPECT_EQ(eviction_budget(view, Role::zookeeper), 0);
    EXPECT_EQ(eviction_budget(view, Role::kafka), 1);
    test::take_down(view, "zookeeper-2");
    EXPECT_EQ(eviction_budget(view, Role::kafka), 0) << "the ensemble has no majority";
    view = test::cluster_of(3, 3, topic_with_isr({0, 1}));
    test::take_down(view, "kafka-2");
    EXPECT_EQ(eviction_budget(view, Role::kafka), 0);
    EXPECT_EQ(eviction_budget(view, Role::zookeeper), 1);
}

TEST(EvictionBudget, IsNotClosedForEverByATopicWithOneReplica) {
    EXPECT_EQ(eviction_budget(test::cluster_of(3, 3, {{"scratch", 1, {{{1}, {1}}}}}), Role::kafka),
              1);
}

TEST(EvictionBudget, StaysClosedUntilALostVoteIsRestored) {
    auto view = test::quorum_of(3, 3, topic_with_isr({0, 1, 2}));
    EXPECT_EQ(eviction_budget(view, Role::kafka), 1);
    EXPECT_EQ(vote_to_restore(view), nullptr);
    view.kafka.quorum.voters[2] = {.id = 2, .follows = false, .has_left = true};
    EXPECT_EQ(eviction_budget(view, Role::kafka), 0);
    EXPECT_EQ(vote_to_restore(view), &test::node(view, "kafka-2"));
    view.kafka.quorum.voters[1].follows = false;
    EXPECT_EQ(vote_to_restore(view), nullptr) << "the others are no majority";
}

TEST(Eviction, OfAReleasedNodeWaitsForNobody) {
    const auto view = test::cluster_of(3, 3, topic_with_isr({0, 1}));
    Departures departures;
    EXPECT_EQ(departures.ask(view, "kafka-0", view.now).answer, Answer::no);
    departures.set_released({"kafka-0"});
    EXPECT_EQ(departures.ask(view, "kafka-0", view.now).answer, Answer::yes);
}

}  // namespace
}  // namespace ballast::coordinator
