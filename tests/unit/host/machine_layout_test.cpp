#include "coordinator/platform/hosts/machine_layout.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include "common/document/members.hpp"

namespace ballast {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

Machines machines(std::initializer_list<const char*> names) {
    Machines all;
    for (const auto* name : names) {
        all.all.push_back({.name = name, .address = std::string(name) + ".example"});
    }
    all.coordinator = all.all.front().name;
    return all;
}

std::string refusal(const document::Document& document, const Machines& machines) {
    const auto layout = lay_out(document, machines);
    return layout ? "" : layout.error().message;
}

TEST(MachineLayout, ThreeMachinesHaveAServerAndABrokerEach) {
    const auto layout = lay_out({}, machines({"a", "b", "c"}));
    ASSERT_TRUE(layout) << layout.error().message;
    EXPECT_THAT(layout->nodes.at("a"), ElementsAre("zookeeper-1", "kafka-0"));
    EXPECT_THAT(layout->nodes.at("c"), ElementsAre("zookeeper-3", "kafka-2"));
    EXPECT_EQ(layout->cluster.coordinator, "a.example");
    EXPECT_TRUE(layout->cluster.born_together);
    const auto* const broker = layout->cluster.named("kafka-1");
    const auto* const server = layout->cluster.named("zookeeper-2");
    EXPECT_EQ(broker->address, "b.example");
    EXPECT_EQ(server->address, broker->address);
    EXPECT_NE(server->ports.control, broker->ports.control);
    EXPECT_THAT(layout->document.kafka.racks, IsEmpty());
}

TEST(MachineLayout, MoreMachinesThanNodesMayHaveNone) {
    const auto layout = lay_out({}, machines({"a", "b", "c", "d"}));
    EXPECT_THAT(layout->nodes.at("d"), IsEmpty());
}

TEST(MachineLayout, FollowsTheList) {
    auto listed = machines({"a", "b"});
    listed.all[0].nodes = {"kafka-0"};
    listed.all[1].nodes = {"zookeeper-1"};
    document::Document small;
    small.kafka.replicas = small.zookeeper.replicas = 1;
    EXPECT_EQ(lay_out(small, listed)->cluster.named("zookeeper-1")->address, "b.example");
    EXPECT_THAT(refusal({}, listed),
                HasSubstr("no host is assigned to zookeeper-2, zookeeper-3, kafka-1"));
    listed.all[1].nodes = {"zookeeper-1", "kafka-0"};
    EXPECT_THAT(refusal(small, listed), HasSubstr("kafka-0 is already assigned to a"));
    listed.all[1].nodes = {"zookeeper-7"};
    EXPECT_THAT(refusal(small, listed),
                HasSubstr("the cluster configuration has no node zookeeper-7"));
}

TEST(MachineLayout, HasOneBrokerAMachine) {
    EXPECT_THAT(refusal({}, machines({"a", "b"})),
                HasSubstr("each of the 3 zookeeper nodes needs its own host"));
}

TEST(MachineLayout, TakesTheMachinesRacks) {
    auto racked = machines({"a", "b", "c"});
    racked.all[0].rack = racked.all[2].rack = "east";
    EXPECT_THAT(refusal({}, racked), HasSubstr("b has no rack"));
    racked.all[1].rack = "west";
    EXPECT_THAT(lay_out({}, racked)->document.kafka.racks, ElementsAre("east", "west", "east"));
}

TEST(MachineLayout, LeavesNodesWhereTheyAreWhenAMachineInTheMiddleGoes) {
    const auto four = with_replicas(document::new_document("4.4.0"), Role::kafka, 4);
    const auto before = lay_out(four, machines({"a", "b", "c", "d"})).value().cluster;
    const auto three = with_replicas(four, Role::kafka, 3, {"kafka-1"});
    const auto after =
        lay_out(with_replicas(three, Role::kafka, 4), machines({"a", "c", "d", "e"}), before)
            .value();
    EXPECT_THAT(after.nodes.at("c"), ElementsAre("kafka-2"));
    EXPECT_THAT(after.nodes.at("e"), ElementsAre("kafka-4"));
}

}  // namespace
}  // namespace ballast
