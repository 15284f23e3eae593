#include "coordinator/plan/health/causes.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "coordinator/plan/health/verdict.hpp"
#include "tests/unit/plan/clusters.hpp"

namespace ballast::coordinator {
namespace {

struct CauseCase {
    std::string name;
    std::vector<std::vector<std::int32_t>> isrs = {};  // of partitions on the brokers 0, 1 and 2
    std::vector<std::string> stopped = {};
    void (*change)(ClusterView&) = [](ClusterView&) {};
    PlannedRestarts planned = {};
    std::map<std::string, std::string> causes;  // by the code of the consequence
};

void forget_active_controller(ClusterView& view) {
    view.kafka.quorum.failure = "timed out";
    view.kafka.quorum.leader.reset();
    view.kafka.controller.reset();
    view.kafka.reassignments_known = false;
}

ClusterView view_for(const CauseCase& row) {
    test::TopicOf topic{"orders", 2, {}};
    for (const auto& isr : row.isrs) {
        topic.partitions.push_back({{0, 1, 2}, isr});
    }
    auto view = test::quorum_of(4, 3, {topic});
    for (const auto& name : row.stopped) {
        test::take_down(view, name);
        test::node(view, name).incarnation.clear();
    }
    row.change(view);
    return view;
}

const std::vector<CauseCase> kCauseCases{
    {.name = "a stopped broker",
     .isrs = {{0, 1}},
     .stopped = {"kafka-2"},
     .change =
         [](ClusterView& view) {
             view.notices = {{.code = "DEAD_BROKER_REPLICAS", .nodes = {"kafka-2"}},
                             {.code = "BACKUP_FAILED", .message = "kafka-2 is not the reason"}};
         },
     .causes = {{"AT_MIN_ISR", "NODE_NOT_READY kafka-2"},
                {"UNDER_REPLICATED", "NODE_NOT_READY kafka-2"},
                {"CONTROLLERS_NO_SPARE", "NODE_NOT_READY kafka-2"},
                {"DEAD_BROKER_REPLICAS", "NODE_NOT_READY kafka-2"}}},
    {.name = "a stopped broker without a replica or a vote",
     .isrs = {{0, 1}},
     .stopped = {"kafka-3"},
     .change = [](ClusterView& view) { view.kafka.quorum.voters[1].follows = false; },
     .causes = {}},
    {.name = "a silent agent whose broker explains only one of two partitions",
     .isrs = {{0, 1}, {0, 2}},
     .change = [](ClusterView& view) { test::node(view, "kafka-2").heard.reset(); },
     .causes = {}},
    {.name = "a restarted broker that is catching up",
     .isrs = {{0, 1}},
     .planned = {.operation = "roll-1", .total = 4, .nodes = {{"kafka-2", 1}}},
     .causes = {{"AT_MIN_ISR", "PLANNED_RESTART kafka-2"},
                {"UNDER_REPLICATED", "PLANNED_RESTART kafka-2"}}},
    {.name = "a crash during a rolling restart",
     .isrs = {{2}},
     .stopped = {"kafka-0", "kafka-1"},
     .planned = {.operation = "roll-1", .total = 4, .nodes = {{"kafka-0", 1}}},
     .causes = {{"CONTROLLERS_NO_MAJORITY", "NODE_NOT_READY kafka-1"},
                {"UNDER_MIN_ISR", "NODE_NOT_READY kafka-1"},
                {"UNDER_REPLICATED", "NODE_NOT_READY kafka-1"}}},
    {.name = "the dead host of the active controller",
     .change =
         [](ClusterView& view) {
             test::node(view, "kafka-0").heard.reset();
             forget_active_controller(view);
         },
     .causes = {{"CONTROLLER_UNKNOWN", "NODE_SILENT kafka-0"},
                {"CONTROLLERS_SILENT", "NODE_SILENT kafka-0"},
                {"REASSIGNMENTS_UNKNOWN", "NODE_SILENT kafka-0"}}},
    {.name = "an election beside a stopped broker without a vote",
     .stopped = {"kafka-3"},
     .change = forget_active_controller,
     .causes = {}},
    {.name = "a lost quorum",
     .isrs = {{1, 2, 0}},
     .stopped = {"kafka-1", "kafka-2"},
     .change = forget_active_controller,
     .causes = {{"CONTROLLERS_NO_MAJORITY", "NODE_NOT_READY kafka-1"},
                {"CONTROLLER_UNKNOWN", "NODE_NOT_READY kafka-1"},
                {"REASSIGNMENTS_UNKNOWN", "NODE_NOT_READY kafka-1"},
                {"OFFLINE_PARTITIONS", "NODE_NOT_READY kafka-1"},
                {"UNDER_MIN_ISR", "NODE_NOT_READY kafka-1"}}},
    {.name = "a stopped ZooKeeper server",
     .change =
         [](ClusterView& view) {
             view = test::cluster_of(3, 3, {});
             test::take_down(view, "zookeeper-1");
         },
     .causes = {{"ZOOKEEPER_NO_SPARE", "NODE_NOT_READY zookeeper-1"}}},
    {.name = "a cluster without nodes",
     .change = [](ClusterView& view) { view = {.notices = {{.code = "WAITING_FOR_HOSTS"}}}; },
     .causes = {{"NO_SNAPSHOT", "WAITING_FOR_HOSTS"}}},
};

TEST(Causes, LinkOnlyTheFindingsThatAFailureExplains) {
    for (const auto& row : kCauseCases) {
        SCOPED_TRACE(row.name);
        const auto view = view_for(row);
        const auto findings = judge(view, row.planned).findings;
        ASSERT_GT(findings.size(), 1U);
        const auto causes = find_causes(view, findings);
        std::map<std::string, std::string> found;
        for (std::size_t i = 0; i < findings.size(); ++i) {
            if (const auto index = causes.at(i)) {
                const auto& cause = findings.at(*index);
                found[findings[i].code] =
                    cause.code + (cause.nodes.empty() ? "" : " " + cause.nodes[0]);
                EXPECT_FALSE(causes.at(*index));
            }
        }
        EXPECT_EQ(found, row.causes);
    }
}

TEST(Judge, DoesNotCountControllersThatItCannotSee) {
    const auto findings =
        judge(view_for({.stopped = {"kafka-0"}, .change = forget_active_controller})).findings;
    for (const auto* const message : {"1 of 3 controllers is down, and the state of 2 is unknown",
                                      "the active controller is unknown: timed out"}) {
        EXPECT_THAT(findings, testing::Contains(testing::Field(&Finding::message, message)));
    }
}

TEST(Judge, DoesNotCallARestartSafeWithoutNodes) {
    EXPECT_TRUE(judge({}).restart_blocked());
}

}  // namespace
}  // namespace ballast::coordinator
