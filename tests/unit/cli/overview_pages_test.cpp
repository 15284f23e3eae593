#include "coordinator/cli/status/pages.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "coordinator/cli/operations/operation_pages.hpp"
#include "tests/unit/cli/page_fixture.hpp"

namespace ballast::cli {
namespace {

using testing::AllOf;
using testing::HasSubstr;
using testing::Not;

class OverviewPages : public test::PageFixture {};

template <class Message>
Message as(const Json::Value& value) {
    return api::read<Message>(value).value();
}

TEST_F(OverviewPages, HealthHasTheVerdictItsReasonsAndWhatToDo) {
    const auto page = health_page(json(R"({
        "cluster":"demo","verdict":"DEGRADED","age_seconds":1.23,"restart_blocked":true,
        "findings":[{"code":"AT_MIN_ISR","severity":"warning","message":"6 partitions (a-0) wait",
                     "next_step":"wait until they are back"},
                    {"code":"RF_ONE","severity":"info","message":"1 partition","next_step":""}]})"),
                                  terminal_);
    EXPECT_EQ(page,
              "demo: DEGRADED (cluster state is at most 1.2 s old)\n"
              "\nwarning  AT_MIN_ISR  6 partitions (a-0) wait\n"
              "    next: wait until they are back\n"
              "\ninfo  RF_ONE  1 partition\n"
              "\na rolling restart is not possible now\n");
}

TEST_F(OverviewPages, HealthShowsACauseAboveItsConsequences) {
    EXPECT_THAT(health_page(json(R"({"restart_blocked":true,"restart_blockers":[{}],"findings":[
        {"code":"A","severity":"critical","message":"a","next_step":"wait","caused_by":2},
        {"code":"B","severity":"warning","message":"b","caused_by":4},
        {"code":"C","severity":"warning","message":"c","next_step":"start","caused_by":null},
        {"code":"D","severity":"info","message":"d","caused_by":2}]})"),
                            terminal_),
                testing::EndsWith(")\n\nwarning  C  c\n"
                                  "    next: start\n"
                                  "    consequences:\n"
                                  "      critical  A  a\n"
                                  "          next: wait\n"
                                  "      info  D  d\n"
                                  "\nwarning  B  b\n"
                                  "\na rolling restart is not possible now\n"));
}

TEST_F(OverviewPages, TopSaysUnknownForWhatTheCoordinatorCannotSee) {
    auto nodes = json(R"({"controllers":{"wanted":3,"serving":0,"unknown":3},
        "nodes":[{"name":"kafka-0","role":"kafka","state":"SERVING","heard_seconds_ago":6}]})");
    EXPECT_THAT(top_page(nodes, terminal_), AllOf(HasSubstr("controller quorum: unknown"),
                                                  HasSubstr("kafka-0  UNKNOWN  NODE_SILENT")));
    nodes["controllers"] = json(R"({"wanted":3,"serving":2,"unknown":1})");
    EXPECT_THAT(top_page(nodes, terminal_), HasSubstr("2 of 3 controllers serving, 1 unknown, "));
}

TEST_F(OverviewPages, HealthListsApplicationsInTheirOwnSection) {
    EXPECT_THAT(health_page(json(R"({"findings":[{"severity":"info","code":"RF_ONE","message":"a"},
                    {"severity":"info","code":"CLIENT_ERRORS","message":"b","about_application":true}]})"),
                            terminal_),
                HasSubstr("info  RF_ONE  a\n\napplications (these do not change the verdict):\n\n"
                          "  info  CLIENT_ERRORS  b\n"));
}

TEST_F(OverviewPages, HealthNamesWhomAPlanRefuses) {
    EXPECT_THAT(health_page(json(R"({"restart_blocked":false,"restart_blockers":[]})"), terminal_),
                HasSubstr("\na rolling restart is safe now (`ballast plan roll`"));
    EXPECT_THAT(health_page(json(R"({"restart_blocked":true,"restart_blockers":[
                    {"node":"kafka-0","code":"RF_ONE"},{"node":"kafka-0","code":"RF_AT_MIN_ISR"},
                    {"node":"kafka-1","code":"RF_ONE"}]})"),
                            terminal_),
                HasSubstr("\nnot safe to restart now: kafka-0, kafka-1 (`ballast plan roll`"));
    EXPECT_THAT(health_page(json(R"({"restart_blocked":true,"restart_blockers":[{"node":"a"},
                    {"node":"b"},{"node":"c"},{"node":"d"},{"node":"e"},{"node":"f"},{"node":"g"},
                    {"node":"h"}]})"),
                            terminal_),
                HasSubstr("a, b, c, d, e, f and 2 more (`ballast"));
}

TEST_F(OverviewPages, TopHasATableForEachRoleAndDashesForTheUnknown) {
    const auto page = top_page(json(R"({"age_seconds":0.5,"nodes":[
        {"name":"kafka-0","role":"kafka","state":"SERVING","ready":true,"code":"","rack":"a",
         "heard_seconds_ago":0.44,"disk":{"free_bytes":25,"total_bytes":100},
         "kafka":{"registered":true,"controller":true,"partitions":12,"leaders":4,
                  "under_replicated":1,"under_min_isr":0,"at_min_isr":2},"zookeeper":null},
        {"name":"kafka-1","role":"kafka","state":"","ready":false,"code":"","rack":"",
         "heard_seconds_ago":null,"disk":{"free_bytes":0,"total_bytes":0},"kafka":null,
         "zookeeper":null},
        {"name":"zookeeper-1","role":"zookeeper","state":"SERVING","ready":true,"code":"",
         "heard_seconds_ago":1,"disk":{"free_bytes":0,"total_bytes":0},"kafka":null,
         "zookeeper":{"mode":"leader","serving":true,"synced_followers":2,"zxid":"0x1",
                      "latency_avg_ms":0.5,"latency_max_ms":7,"connections":4,"outstanding":0}}]})"),
                               terminal_);
    EXPECT_THAT(page, AllOf(HasSubstr("kafka-0"), HasSubstr("controller"), HasSubstr("75%"),
                            HasSubstr("leader"), HasSubstr("cluster state is at most 0.5 s old")));
    EXPECT_THAT(page, HasSubstr("kafka-1  UNKNOWN  -"));
}

TEST_F(OverviewPages, TopShowsTheControllerQuorumInKraftMode) {
    auto nodes = json(R"({"nodes":[{"name":"kafka-0","role":"kafka","state":"SERVING"}],
        "controllers":{"wanted":3,"serving":2,"leader":"kafka-0","synced_followers":1}})");
    EXPECT_THAT(top_page(nodes, terminal_),
                AllOf(HasSubstr("controller quorum: 2 of 3 controllers serving, leader kafka-0, "
                                "followers in sync: 1\n"),
                      Not(HasSubstr("SERVER")), Not(HasSubstr("CONTROLLER"))));
    nodes["nodes"].append(json(R"({"name":"controller-1","role":"controller","state":"SERVING"})"));
    nodes["controllers"]["leader"] = "controller-1";
    EXPECT_THAT(
        top_page(nodes, terminal_),
        AllOf(HasSubstr("CONTROLLER"), testing::ContainsRegex("controller-1 +SERVING +- +leader"),
              Not(HasSubstr("SERVER"))));
}

TEST_F(OverviewPages, AReassignmentIsLoggedWhenItChangesAndAtMostEveryFiveSeconds) {
    using std::chrono::seconds;
    auto operation = json(R"({"id":"rebalance-3","state":"RUNNING","eta_seconds":30,"moves":{
        "partitions":8,"partitions_done":2,"bytes":41943040,"bytes_done":10485760,
        "rate":1048576}})");
    ProgressLog log;
    const SteadyTime start;
    EXPECT_EQ(log.next_line(as<api::Operation>(operation), start),
              "rebalance-3: RUNNING, 2 of 8 partitions, 10 MiB of 40 MiB copied at 1 MiB/s, about "
              "30s left\n");
    EXPECT_EQ(log.next_line(as<api::Operation>(operation), start + seconds{6}), "");
    operation["moves"]["partitions_done"] = 3;
    EXPECT_THAT(log.next_line(as<api::Operation>(operation), start + seconds{7}),
                HasSubstr("3 of 8 partitions"));
    operation["moves"]["partitions_done"] = 4;
    EXPECT_EQ(log.next_line(as<api::Operation>(operation), start + seconds{11}), "");
    EXPECT_THAT(log.next_line(as<api::Operation>(operation), start + seconds{12}),
                HasSubstr("4 of 8 partitions"));
    EXPECT_EQ(ProgressLog().next_line(
                  as<api::Operation>(json(R"({"id":"roll-1","state":"RUNNING"})")), start),
              "");
}

TEST_F(OverviewPages, EachEntryOfAHistoryIsPrintedOnceEvenIfTheClockJumpsBack) {
    api::Operation operation;
    operation.history.push_back({"2026-01-31T09:00:00.000Z", "requested"});
    const auto known = operation.history;
    operation.history.push_back({"2026-01-31T08:00:03.000Z", "cancelling"});
    EXPECT_THAT(history_lines(operation, known), testing::ElementsAre("08:00:03Z  cancelling"));
    EXPECT_THAT(history_lines(operation, operation.history), testing::IsEmpty());
}

TEST_F(OverviewPages, AReassignmentCountsPartitionsAndOtherOperationsCountNodes) {
    const auto operation =
        json(R"({"id":"rebalance-9","state":"DONE","nodes_done":4,"nodes_total":4,
        "moves":{"partitions":56,"partitions_done":56,"bytes":0}})");
    EXPECT_EQ(operation_line(as<api::Operation>(operation), terminal_),
              "rebalance-9: DONE, 56 of 56 partitions\n");
    EXPECT_EQ(
        operation_line(as<api::Operation>(json(R"({"id":"apply-2","state":"RUNNING","nodes_done":1,
        "nodes_total":3,"document":{"step":"step 1 of 2"}})")),
                       terminal_),
        "apply-2: RUNNING, step 1 of 2, 1/3 nodes\n");
}

TEST_F(OverviewPages, MayStopSaysYesNoOrThatItCannotBeJudged) {
    EXPECT_EQ(may_stop_page(json(R"({"answer":"yes","nodes":["kafka-1"],"blockers":[],
                                     "age_seconds":0.2})"),
                            terminal_),
              "yes: kafka-1 may be stopped now (cluster state is at most 0.2 s old)\n");
    EXPECT_EQ(may_stop_page(json(R"({"answer":"no","nodes":["kafka-0","kafka-1"],"age_seconds":1,
                                     "blockers":[{"code":"UNDER_MIN_ISR","message":"because"}]})"),
                            terminal_),
              "no: kafka-0, kafka-1 must not be stopped together now (cluster state is at most 1.0 "
              "s old)\n"
              "  UNDER_MIN_ISR  because\n");
    EXPECT_THAT(
        may_stop_page(json(R"({"answer":"unknown","nodes":["kafka-1"],"age_seconds":null,
                                       "blockers":[{"code":"NO_SNAPSHOT","message":"none"}]})"),
                      terminal_),
        AllOf(
            HasSubstr(
                "unknown: kafka-1 may or may not be safe to stop (cluster state is not known yet)"),
            HasSubstr("NO_SNAPSHOT  none")));
}

TEST_F(OverviewPages, APlanHasItsBatchesAndItsRefusals) {
    const auto page =
        plan_page(as<api::Plan>(json(R"({"kind":"roll","age_seconds":0.3,"expected_seconds":95,
        "batches":[{"number":1,"nodes":["kafka-1","kafka-4"],"why":"both of rack a",
                    "expected_seconds":65}],
        "last":{"node":"kafka-0","why":"it is the controller"},
        "costs":[{"code":"RF_ONE","message":"one is away"}],
        "refused":[{"node":"kafka-2","code":"RF_AT_MIN_ISR","message":"cannot be written"}]})")),
                  terminal_);
    EXPECT_THAT(page, AllOf(HasSubstr("kafka-1, kafka-4"), HasSubstr("1m5s"),
                            HasSubstr("kafka-0 restarts last: it is the controller"),
                            HasSubstr("unavailable during the restart: one is away (RF_ONE)"),
                            HasSubstr("refused: kafka-2: cannot be written (RF_AT_MIN_ISR)")));
    EXPECT_THAT(page, HasSubstr("This plan restarts no node."));
    EXPECT_THAT(page, Not(HasSubstr("nodes that restart")));
    EXPECT_THAT(plan_page(as<api::Plan>(
                              json(R"({"expected_seconds":95,"batches":[{"nodes":["kafka-1"]}]})")),
                          terminal_),
                HasSubstr("This restarts 1 node in about 1m35s."));
}

TEST_F(OverviewPages, WhatAnotherVersionLeavesOutDoesNotHurt) {
    const Json::Value nothing(Json::objectValue);
    for (const auto& page :
         {health_page(nothing, terminal_), top_page(nothing, terminal_),
          may_stop_page(nothing, terminal_), plan_page(as<api::Plan>(nothing), terminal_)}) {
        EXPECT_FALSE(page.empty());
    }
    EXPECT_THAT(health_page(json(R"({"verdict":"O\u001bK","cluster":"d"})"), terminal_),
                Not(HasSubstr("\x1b")));
}

}  // namespace
}  // namespace ballast::cli
