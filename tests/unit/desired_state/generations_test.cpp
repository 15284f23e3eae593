#include "coordinator/plan/changes/generations.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "coordinator/operations/journal/outdated.hpp"

namespace ballast::coordinator {
namespace {

using ::testing::HasSubstr;

document::Document retaining(int hours) {
    document::Document document;
    document.name = "demo";
    document.kafka.config["log.retention.hours"] = std::to_string(hours);
    return document;
}

// The coordinator has generation 5, which retains 5 hours. Each node is a generation and its hours.
std::string compared_with(const std::vector<std::pair<int, int>>& stored) {
    NodeStates nodes;
    for (const auto& [generation, hours] : stored) {
        add_node_state(nodes, "kafka-" + std::to_string(nodes.size()),
                       DesiredState{generation, document::to_yaml(retaining(hours))});
    }
    const auto newer = find_newer_state({.document = retaining(5),
                                         .generation = 5,
                                         .earlier = {document::revision(retaining(4))},
                                         .incomplete = {document::revision(retaining(6))}},
                                        nodes);
    if (!newer) {
        return newer.error().code + " " + newer.error().message;
    }
    return *newer == nullptr
               ? "own"
               : "adopts " + (*newer)->document.kafka.config.at("log.retention.hours");
}

TEST(Generations, TheHighestOneWins) {
    EXPECT_EQ(compared_with({}), "own");
    EXPECT_EQ(compared_with({{4, 4}, {5, 5}, {0, 99}}), "own");
    EXPECT_EQ(compared_with({{5, 5}, {8, 80}, {7, 70}}), "adopts 80");
}

TEST(Generations, TwoVersionsOfTheHighestOneConflict) {
    EXPECT_THAT(compared_with({{8, 80}, {8, 81}}),
                HasSubstr("on kafka-1: kafka.config.log.retention.hours: 5 -> 81"));
    EXPECT_THAT(compared_with({{5, 50}}), HasSubstr(kStateConflict));
}

TEST(Generations, WithoutOneTheHistoryMustExplainTheNodes) {
    EXPECT_EQ(compared_with({{0, 4}, {0, 5}, {0, 6}}), "own");
    EXPECT_THAT(compared_with({{0, 5}, {0, 99}}), HasSubstr(kStateConflict));
    EXPECT_THAT(compared_with({{0, 4}, {0, 4}}), HasSubstr(kStateConflict))
        << "it may be a later rollback";
}

TEST(Generations, ANodeThatIsAheadStopsOnlyChangesOfTheDesiredState) {
    ClusterView view;
    view.own.generation = 5;
    view.nodes.emplace_back().generation = 6;
    EXPECT_FALSE(check_may_act(OperationKind::apply, view));
    EXPECT_FALSE(check_may_act(OperationKind::scale, view));
    EXPECT_TRUE(check_may_act(OperationKind::roll, view));
    view.nodes.back().placement = {1, "b.example"};
    EXPECT_FALSE(check_may_act(OperationKind::roll, view));
    EXPECT_EQ(coordinator_findings(view).at(0).code, kCoordinatorReplaced);
}

TEST(Generations, AnApplyIsCancelledIfAnotherChangeCameBetween) {
    Operation paused;
    paused.state = OperationState::paused;
    paused.work.kind = OperationKind::apply;
    paused.work.document.before = document::to_yaml(retaining(5));
    paused.work.document.text = document::to_yaml(retaining(6));
    paused.work.document.revision = document::revision(retaining(6));
    EXPECT_FALSE(is_based_on_older_state(paused, retaining(5)));
    EXPECT_FALSE(is_based_on_older_state(paused, retaining(6)));
    EXPECT_TRUE(is_based_on_older_state(paused, retaining(7)));
    cancel_as_outdated(paused, {});
    EXPECT_EQ(paused.state, OperationState::cancelled);
    EXPECT_EQ(paused.code, "CHANGED_MEANWHILE");
}

}  // namespace
}  // namespace ballast::coordinator
