// Clusters without ZooKeeper: what their controllers allow.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "coordinator/plan/ensemble.hpp"
#include "coordinator/plan/health/verdict.hpp"
#include "coordinator/plan/stops/may_stop.hpp"
#include "coordinator/plan/stops/roll_plan.hpp"
#include "tests/unit/plan/clusters.hpp"

namespace ballast::coordinator {
namespace {

using test::codes;
using test::quorum_of;
using testing::Contains;
using testing::ElementsAre;
using testing::IsEmpty;

const std::vector<test::TopicOf> kTopics{{"t", 2, {{{0, 1, 2}, {0, 1, 2}}}}};

MayStop may(const ClusterView& view, std::vector<std::string> nodes,
            const StopPolicy& policy = {}) {
    return may_stop(view, nodes, policy);
}

std::vector<std::vector<std::string>> nodes_of(const RollPlan& plan) {
    std::vector<std::vector<std::string>> all;
    for (const auto& batch : plan.batches) {
        all.push_back(batch.nodes);
    }
    return all;
}

TEST(Controllers, AmongBrokersAreWellAndSpareOne) {
    const auto view = quorum_of(3, 3, kTopics);
    EXPECT_EQ(judge(view, {}).verdict, Verdict::ok);
    EXPECT_EQ(may(view, {"kafka-1"}).answer, Answer::yes);
    const auto ensemble = ensemble_of(view, Role::kafka);
    EXPECT_EQ(ensemble.serving, 3);
    EXPECT_EQ(ensemble.leader, 0);
}

TEST(Controllers, ThatLagOrAreDownLetNoOtherNodeStop) {
    auto view = quorum_of(3, 3, kTopics);
    view.kafka.quorum.voters[2].follows = false;
    EXPECT_THAT(codes(may(view, {"kafka-1"}).blockers), Contains("CONTROLLERS_NO_MAJORITY"));
    EXPECT_THAT(codes(judge(view, {}).findings), Contains("CONTROLLERS_NO_SPARE"));
    EXPECT_EQ(may(view, {"kafka-2"}).answer, Answer::yes) << "its own restart may mend it";
}

TEST(Controllers, WithoutAMajorityForbidEveryStop) {
    auto view = quorum_of(3, 3, kTopics, true);
    view.kafka.quorum.taken = view.now - std::chrono::minutes{1};
    view.kafka.quorum.leader.reset();
    for (const auto* name : {"controller-100", "controller-101"}) {
        test::node(view, name).incarnation.clear();
        test::node(view, name).state = "STOPPED";
    }
    EXPECT_EQ(judge(view, {}).verdict, Verdict::unsafe);
    EXPECT_THAT(codes(judge(view, {}).findings), Contains("CONTROLLERS_NO_MAJORITY"));
    EXPECT_NE(may(view, {"kafka-1"}).answer, Answer::yes);
}

TEST(Controllers, OfWhomNothingIsHeardAreUnknown) {
    auto view = quorum_of(3, 3, kTopics);
    view.kafka.quorum = {.failure = "no answer"};
    const auto told = may(view, {"kafka-1"});
    EXPECT_EQ(told.answer, Answer::unknown);
    EXPECT_THAT(codes(told.blockers), Contains("CONTROLLERS_SILENT"));
}

TEST(Controllers, ThatAreOneAreAwayOnlyWhereThatIsAllowed) {
    const auto view = quorum_of(1, 1, {{"t", 1, {{{0}, {0}}}}});
    EXPECT_THAT(codes(may(view, {"kafka-0"}).blockers), Contains("CONTROLLERS_NO_MAJORITY"));
    const auto allowed = may(view, {"kafka-0"}, {.allow_unavailable = true});
    EXPECT_EQ(allowed.answer, Answer::yes);
    EXPECT_THAT(codes(allowed.costs), Contains("CONTROLLERS_NO_MAJORITY"));
}

TEST(Controllers, RestartOneByOneAndTheirLeaderLast) {
    // Nobody shares a partition: but for the controllers all six could go at once.
    std::vector<test::TopicOf> topics;
    for (int broker = 0; broker < 6; ++broker) {
        topics.push_back({"t" + std::to_string(broker), 1, {{{broker}, {broker}}}});
    }
    const auto plan = plan_roll(quorum_of(6, 3, topics), with_consent({}));
    ASSERT_GE(plan.batches.size(), 3U);
    for (const auto& batch : plan.batches) {
        EXPECT_LE(std::ranges::count_if(batch.nodes,
                                        [](const std::string& name) { return name < "kafka-3"; }),
                  1);
    }
    EXPECT_EQ(plan.last, "kafka-0");
}

TEST(Controllers, OnNodesOfTheirOwnComeBeforeBrokers) {
    const auto view = quorum_of(3, 3, kTopics, true);
    const auto plan = plan_roll(view, {});
    EXPECT_THAT(nodes_of(plan),
                ElementsAre(ElementsAre("controller-101"), ElementsAre("controller-102"),
                            ElementsAre("controller-100"), ElementsAre("kafka-0"),
                            ElementsAre("kafka-1"), ElementsAre("kafka-2")));
    EXPECT_THAT(plan.refused, IsEmpty());
    EXPECT_THAT(codes(may(view, {"kafka-1", "controller-100"}).blockers),
                ElementsAre("BROKERS_AND_CONTROLLERS_TOGETHER"));
    EXPECT_THAT(nodes_of(plan_roll(view, {.role = RollRole::controller})).size(), 3U);
}

// It stays in sync by the metadata of before, until it registers again.
TEST(Controllers, ABrokerThatWasKilledCountsOnlyByMetadataOfAfterItsStart) {
    auto view = quorum_of(3, 3, kTopics);
    test::node(view, "kafka-1").serves_from = view.now + std::chrono::milliseconds{1};
    EXPECT_THAT(codes(may(view, {"kafka-2"}).blockers), Contains("VIEW_STALE"));
}

}  // namespace
}  // namespace ballast::coordinator
