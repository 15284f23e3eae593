#include "coordinator/cli/up/readiness_verdict.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "coordinator/cli/up/start_queue.hpp"

namespace ballast::cli {
namespace {

using std::chrono::seconds;

const SteadyTime kBegin{};
const SteadyTime kDeadline = kBegin + seconds(600);

NodeWatch node(const std::string& state, bool ready = false) {
    NodeWatch watch;
    watch.name = "n";
    watch.changed = kBegin;
    if (!state.empty()) {
        watch.report = agent_api::NodeReport{.state = state, .ready = ready};
    }
    return watch;
}
NodeWatch serving() {
    return node("SERVING", true);
}
NodeWatch stopped() {
    auto watch = node("STOPPED");
    watch.report->intent = "stopped";
    return watch;
}
// Until ZooKeeper serves; then it looks again by itself.
NodeWatch blind() {
    auto watch = node("HELD");
    watch.report->code = "START_GUARD_BLIND";
    return watch;
}
NodeWatch dead() {
    auto watch = node("");
    watch.init_status = 1;
    return watch;
}

TEST(StartQueue, OnlyABrokerThatIsStartingTakesAPlace) {
    const auto takes_place = [](NodeWatch watch, seconds after = seconds(5)) {
        watch.started_now = true;
        return free_start_places({watch}, 6, kBegin + after) == 5;
    };
    for (const auto* const state : {"", "STOPPED", "PREPARING", "STARTING", "BACKOFF"}) {
        EXPECT_TRUE(takes_place(node(state))) << state;
    }
    auto voter = node("STARTING");
    voter.is_controller = true;
    auto server = node("STARTING");
    server.is_zookeeper = true;
    for (const auto& watch : {node("RECOVERING"), node("SERVING"), node("HELD"), blind(), stopped(),
                              dead(), voter, server}) {
        EXPECT_FALSE(takes_place(watch)) << describe(watch);
    }
    EXPECT_FALSE(takes_place(node("STARTING"), seconds(120))) << "it may wait for a queued broker";
    EXPECT_EQ(free_start_places({node("STARTING")}, 6, kBegin), 6U) << "it was already running";
}

TEST(StartQueue, HasAtLeastSixPlaces) {
    EXPECT_EQ(start_places(0), 6U);
    EXPECT_EQ(start_places(2), 6U);
    EXPECT_EQ(start_places(16), 48U);
}

TEST(StartQueue, IsNotGivenUpBecauseOfABlockedNode) {
    auto queued = node("");
    queued.is_queued = true;
    EXPECT_EQ(judge_readiness({node("HELD"), queued}, kBegin + seconds(60), kDeadline),
              Verdict::wait);
}

struct Case {
    const char* name;
    std::vector<NodeWatch> nodes;
    seconds now;
    Verdict wanted;
};

class ReadinessVerdict : public ::testing::TestWithParam<Case> {};

TEST_P(ReadinessVerdict, IsAsTheTableSays) {
    const auto& row = GetParam();
    EXPECT_EQ(judge_readiness(row.nodes, kBegin + row.now, kDeadline), row.wanted);
}

INSTANTIATE_TEST_SUITE_P(
    Table, ReadinessVerdict,
    ::testing::Values(
        Case{"all_ready", {serving(), serving()}, seconds(5), Verdict::ready},
        Case{"ready_at_the_last_moment", {serving()}, seconds(600), Verdict::ready},
        Case{"one_starting", {serving(), node("STARTING")}, seconds(5), Verdict::wait},
        Case{"one_silent", {serving(), node("")}, seconds(5), Verdict::wait},
        Case{"serving_is_not_yet_ready", {node("SERVING")}, seconds(5), Verdict::wait},
        Case{
            "recovery_may_take_long", {serving(), node("RECOVERING")}, seconds(300), Verdict::wait},
        Case{"deadline", {serving(), node("RECOVERING")}, seconds(600), Verdict::timed_out},
        Case{"held_and_the_rest_ready", {serving(), node("HELD")}, seconds(5), Verdict::not_ready},
        Case{"blind_and_the_rest_ready", {serving(), blind()}, seconds(5), Verdict::wait},
        Case{"stopped_and_the_rest_ready", {stopped(), serving()}, seconds(5), Verdict::not_ready},
        Case{"init_gone_and_the_rest_ready", {dead(), serving()}, seconds(5), Verdict::not_ready},
        Case{"held_and_one_starting", {node("HELD"), node("STARTING")}, seconds(5), Verdict::wait},
        Case{"held_and_nothing_moves",
             {node("HELD"), node("STARTING")},
             seconds(30),
             Verdict::not_ready}),
    [](const auto& info) { return info.param.name; });

TEST(ReadinessVerdict, WaitsOnWhileSomethingMoves) {
    auto moving = node("STARTING");
    moving.changed = kBegin + seconds(20);
    EXPECT_EQ(judge_readiness({node("HELD"), moving}, kBegin + seconds(30), kDeadline),
              Verdict::wait);
}

TEST(Birth, NeedsAMajorityOfTheServers) {
    std::vector<NodeWatch> nodes(4);
    nodes[0] = nodes[1] = nodes[2] = serving();
    nodes[3] = serving();
    EXPECT_FALSE(is_born(nodes)) << "brokers are no servers of the ensemble";
    for (std::size_t i = 0; i < 3; ++i) {
        nodes[i] = node("STARTING");
        nodes[i].is_zookeeper = true;
    }
    nodes[0].report->ready = true;
    EXPECT_FALSE(is_born(nodes));
    nodes[1].report->ready = true;
    EXPECT_TRUE(is_born(nodes));
}

TEST(Birth, OfAQuorumNeedsAllItsControllers) {
    std::vector<NodeWatch> nodes(4, serving());
    for (std::size_t i = 0; i < 3; ++i) {
        nodes[i].is_controller = true;
    }
    EXPECT_TRUE(is_born(nodes));
    nodes[3] = node("STARTING");
    EXPECT_TRUE(is_born(nodes)) << "a broker alone is no part of it";
    nodes[2].report->ready = false;
    EXPECT_FALSE(is_born(nodes));
}

TEST(Describe, SaysStateCodeAndReason) {
    auto held = node("HELD");
    held.report->code = "CONFIG_INVALID";
    held.report->reason = "the broker ended with exit 1";
    EXPECT_EQ(describe(held), "HELD (CONFIG_INVALID): the broker ended with exit 1");
    EXPECT_EQ(describe(node("")), "its agent is not responding");
    EXPECT_EQ(describe(stopped()), "stopped on request");
    EXPECT_EQ(describe(dead()), "its ballast-init exited with status 1");
}

}  // namespace
}  // namespace ballast::cli
