#include "agent/health/last_look.hpp"

#include <gmock/gmock.h>

namespace ballast::agent {
namespace {

using ::testing::HasSubstr;

TEST(LastLook, LetsABrokerGoThatLeavesEnoughReplicas) {
    EXPECT_TRUE(may_leave({.under_replicated = 7, .under_min_isr = 0, .at_min_isr = 0}));
    EXPECT_TRUE(may_leave(BrokerFigures{})) << "the coordinator has judged already";
}

TEST(LastLook, KeepsOneWithoutAReplicaToSpare) {
    for (const auto& broker : {BrokerFigures{.under_min_isr = 0, .at_min_isr = 3},
                               BrokerFigures{.under_min_isr = 3, .at_min_isr = 0}}) {
        const auto looked = may_leave(broker);
        ASSERT_FALSE(looked);
        EXPECT_EQ(looked.error().code, "NO_REPLICA_TO_SPARE");
        EXPECT_THAT(looked.error().message, HasSubstr("leads 3 partitions"));
    }
}

TEST(LastLook, LeavesOutOnlyThePartitionsWhoseGaugesAreSet) {
    std::vector<jmx::ObjectName> gauges;
    for (const std::string name : {"AtMinIsr", "UnderMinIsr", "AtMinIsr", "AtMinIsr"}) {
        gauges.push_back(
            jmx::parse_object_name("kafka.cluster:type=Partition,name=" + name).value());
    }
    const auto reading = [](std::int64_t value) {
        return jmx::BeanReading{.attributes = {{"Value", {}, {value}}}, .error = {}};
    };
    const std::vector readings{reading(1), reading(1), reading(0), jmx::BeanReading{}};
    EXPECT_TRUE(may_leave(without_partitions(
        {.under_replicated = 0, .under_min_isr = 1, .at_min_isr = 1}, gauges, readings)));
    EXPECT_FALSE(may_leave(without_partitions(
        {.under_replicated = 0, .under_min_isr = 1, .at_min_isr = 2}, gauges, readings)));
    EXPECT_FALSE(may_leave(without_partitions(
        {.under_replicated = 0, .under_min_isr = 0, .at_min_isr = 2}, gauges, readings)));
    EXPECT_FALSE(may_leave(without_partitions(
        {.under_replicated = 0, .under_min_isr = 2, .at_min_isr = 0}, gauges, readings)));
    EXPECT_FALSE(may_leave(without_partitions(
        {.under_replicated = 1, .under_min_isr = 1, .at_min_isr = 1}, gauges, readings)))
        << "another broker may have failed just now";
}

EnsembleFacts others(int serving, int silent) {
    EnsembleFacts ensemble;
    for (int i = 0; i < serving + silent; ++i) {
        ensemble.others.push_back(
            {.id = i + 1, .address = {}, .serving = i < serving, .why_not = {}});
    }
    return ensemble;
}

TEST(LastLook, LetsAServerGoThatLeavesAMajority) {
    EXPECT_TRUE(may_leave(others(2, 0))) << "whoever leads: they elect another one";
    EXPECT_TRUE(may_leave(others(3, 1)));
}

TEST(LastLook, KeepsAServerThatTheMajorityNeeds) {
    for (const auto& ensemble : {others(1, 1), others(2, 2), others(1, 0), others(0, 0)}) {
        const auto looked = may_leave(ensemble);
        ASSERT_FALSE(looked);
        EXPECT_EQ(looked.error().code, "NO_MAJORITY_WITHOUT_IT");
    }
}

}  // namespace
}  // namespace ballast::agent
