// Topics without a min.insync.replicas of their own: each leader applies its broker's.
#include "coordinator/plan/min_isr.hpp"

#include <gmock/gmock.h>

#include "coordinator/plan/health/verdict.hpp"
#include "coordinator/plan/stops/may_stop.hpp"
#include "coordinator/plan/stops/roll_plan.hpp"
#include "coordinator/plan/stops/settled.hpp"
#include "tests/unit/plan/clusters.hpp"

namespace ballast::coordinator {
namespace {

using test::cluster_of;
using test::codes;
using test::set_min_isr;
using testing::AllOf;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;
using Values = std::vector<std::optional<std::int16_t>>;

ClusterView three(const Values& of_brokers, const std::vector<std::int32_t>& isr = {0, 1, 2}) {
    auto view = cluster_of(3, 3, {{"orders", kOfTheLeader, {{{0, 1, 2}, isr}}}});
    set_min_isr(view, of_brokers);
    return view;
}

MayStop ask(const ClusterView& view, const std::string& node) {
    return may_stop(view, std::vector{node}, {});
}

struct MinIsrCase {
    const char* words;
    Values of_brokers;
    std::vector<std::int32_t> isr;
    std::vector<Answer> answers;  // for each broker alone
};

TEST(MinIsrOfLeaders, IsTheLargestOfThoseThatStayUp) {
    using enum Answer;
    const std::vector<MinIsrCase> cases{
        {"all the same", {2, 2, 2}, {0, 1, 2}, {yes, yes, yes}},
        {"one wants all replicas: only itself may go", {2, 3, 2}, {0, 1, 2}, {no, yes, no}},
        {"two do", {3, 3, 2}, {0, 1, 2}, {no, no, no}},
        {"who is out of sync leads nothing", {1, 1, 3}, {0, 1}, {yes, yes, yes}},
        {"one that does not tell may be the next leader",
         {2, std::nullopt, 2},
         {0, 1, 2},
         {unknown, yes, unknown}},
    };
    for (const auto& [words, of_brokers, isr, answers] : cases) {
        const auto view = three(of_brokers, isr);
        for (int id = 0; id < 3; ++id) {
            EXPECT_EQ(ask(view, fmt::format("kafka-{}", id)).answer,
                      answers[static_cast<std::size_t>(id)])
                << words << ", broker " << id;
        }
    }
}

TEST(MinIsrOfLeaders, ATopicsOwnComesFirst) {
    auto view = cluster_of(3, 3, {{"orders", 2, {{{0, 1, 2}, {0, 1, 2}}}}});
    set_min_isr(view, {3, std::nullopt, 3});
    EXPECT_EQ(ask(view, "kafka-0").answer, Answer::yes);
}

TEST(MinIsrOfLeaders, OneThatIsDownDoesNotCountUntilItIsBack) {
    auto view = cluster_of(4, 3, {{"orders", kOfTheLeader, {{{0, 1, 2, 3}, {0, 1, 2, 3}}}}});
    set_min_isr(view, {2, 2, 2, 4});
    EXPECT_EQ(ask(view, "kafka-0").answer, Answer::no);
    test::take_down(view, "kafka-3");
    EXPECT_EQ(ask(view, "kafka-0").answer, Answer::yes);
}

TEST(MinIsrOfLeaders, IsSaidWithTheBrokerThatHasIt) {
    const auto told = ask(three({2, 3, 2}), "kafka-0");
    ASSERT_THAT(codes(told.blockers), ElementsAre("RF_AT_MIN_ISR"));
    EXPECT_THAT(told.blockers[0].message,
                AllOf(HasSubstr("orders-0"), HasSubstr("3 on kafka-1, 2 on the others")));
    EXPECT_THAT(told.blockers[0].partitions.names, ElementsAre("orders-0"));
    EXPECT_THAT(ask(three({2, std::nullopt, 2}), "kafka-0").blockers[0].message,
                HasSubstr("not known on kafka-1"));
    EXPECT_THAT(ask(three({3, 3, 3}), "kafka-0").blockers[0].message, Not(HasSubstr("others")))
        << "nothing differs";
}

TEST(MinIsrOfLeaders, ARollLeavesThoseOutThatTheOthersNeed) {
    const auto plan = plan_roll(three({2, 3, 2}), {.role = RollRole::kafka});
    ASSERT_EQ(plan.batches.size(), 1U);
    EXPECT_THAT(plan.batches[0].nodes, ElementsAre("kafka-1"));
    EXPECT_THAT(codes(plan.refused), ElementsAre("RF_AT_MIN_ISR", "RF_AT_MIN_ISR"));
}

TEST(MinIsrOfLeaders, HealthTellsWhatHoldsNowAndWhatComesWithAnotherLeader) {
    const auto told = [](const ClusterView& view) {
        auto found = codes(judge(view).findings);
        std::erase(found, "UNDER_REPLICATED");
        return found;
    };
    EXPECT_THAT(told(three({2, 2, 2})), IsEmpty());
    EXPECT_THAT(told(three({3, 2, 2}, {0, 1})), ElementsAre("UNDER_MIN_ISR", "RF_AT_MIN_ISR"));
    EXPECT_THAT(told(three({1, 2, 1}, {0, 1})), ElementsAre("AT_MIN_ISR"));
    EXPECT_THAT(told(three({1, std::nullopt, 1})), ElementsAre("MIN_ISR_UNKNOWN"));
}

TEST(MinIsrOfLeaders, NoLeaderReturnsToABrokerWhereWritesWouldFail) {
    const auto away = [](const Values& of_brokers, const std::vector<std::int32_t>& isr) {
        return led_by_others(three(of_brokers, isr).kafka, 0).size();
    };
    EXPECT_EQ(away({2, 2, 2}, {1, 0}), 1U);
    EXPECT_EQ(away({3, 2, 2}, {1, 0}), 0U);
    EXPECT_EQ(away({std::nullopt, 2, 2}, {1, 0}), 0U);
    EXPECT_EQ(away({3, 2, 2}, {1, 0, 2}), 1U) << "all are in sync: it takes writes";
}

TEST(MinIsrOfLeaders, NoServerStopsWhileItIsNotKnownWhetherAPartitionWaits) {
    EXPECT_EQ(ask(three({2, std::nullopt, 2}), "zookeeper-1").answer, Answer::yes)
        << "all are in sync";
    const auto told = ask(three({2, std::nullopt, 2}, {0, 1}), "zookeeper-1");
    EXPECT_EQ(told.answer, Answer::unknown);
    EXPECT_THAT(codes(told.blockers), ElementsAre("MIN_ISR_UNKNOWN"));
    EXPECT_EQ(ask(three({2, 3, 2}, {0, 1}), "zookeeper-1").answer, Answer::no);
}

}  // namespace
}  // namespace ballast::coordinator
