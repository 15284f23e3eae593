// What counts as a serving controller, and as the proof of its restart.
#include "coordinator/direct/controller_state.hpp"

#include <gmock/gmock.h>

#include "coordinator/direct/direct_cluster.hpp"
#include "coordinator/plan/health/verdict.hpp"
#include "coordinator/plan/stops/may_stop.hpp"
#include "coordinator/plan/stops/roll_plan.hpp"
#include "coordinator/platform/attached/node_restart.hpp"
#include "tests/unit/existing/attached_cluster.hpp"

namespace ballast::coordinator::test {
namespace {

kafka::QuorumDescription quorum_at(std::int64_t clock, std::int64_t caught_up,
                                   std::int32_t epoch = 1) {
    return {.leader = 1,
            .leader_epoch = epoch,
            .voters = {{.id = 1, .caught_up = clock}, {.id = 2, .caught_up = caught_up}}};
}

TEST(AttachedController, FetchesOnlyIfItCatchesUpAfterTheQuestion) {
    const auto first = quorum_at(10'000, 9'900);
    EXPECT_EQ(fetching_of(1, first, first), Fetching::yes);
    EXPECT_EQ(fetching_of(2, first, first), std::nullopt) << "it may have exited since";
    EXPECT_EQ(fetching_of(2, first, quorum_at(10'500, 10'400)), Fetching::yes);
    EXPECT_EQ(fetching_of(2, first, quorum_at(10'500, 10'400, 2)), Fetching::unknown);
    EXPECT_EQ(fetching_of(3, first, first), Fetching::unknown);
    const auto silent = quorum_at(10'000, 5'000);
    EXPECT_EQ(fetching_of(2, silent, silent), Fetching::no);
}

TEST(AttachedController, ServesOnlyByEvidenceFromAfterTheQuestion) {
    using enum PortState;
    using enum Fetching;
    for (const auto& [port, fetching, expects_port, state] :
         {std::tuple{answers, unknown, true, "SERVING"},
          {answers, no, true, "STARTING"},
          {listens, yes, true, "SERVING"},
          {listens, unknown, true, ""},
          {hangs, no, true, "STARTING"},
          {refused, yes, false, "SERVING"},
          {refused, yes, true, "STARTING"},
          {refused, unknown, true, "STOPPED"},
          {refused, unknown, false, ""},
          {unreachable, yes, true, "SERVING"},
          {unreachable, no, false, "STOPPED"},
          {unreachable, unknown, true, ""}}) {
        EXPECT_EQ(controller_state({port}, fetching, expects_port).state, state)
            << std::to_underlying(port) + 0 << " " << std::to_underlying(fetching) + 0;
    }
}

TEST(AttachedController, APauseIsNoRestart) {
    EXPECT_EQ(controller_presence({PortState::refused}, Fetching::yes, false), Presence::unknown);
    EXPECT_EQ(controller_presence({PortState::hangs}, Fetching::no, false), Presence::unknown);
    EXPECT_EQ(controller_presence({PortState::unreachable}, Fetching::yes, false),
              Presence::unknown);
    EXPECT_EQ(controller_presence({PortState::unreachable}, Fetching::no, false), Presence::gone);
    EXPECT_EQ(controller_presence({PortState::answers}, Fetching::unknown, true),
              Presence::unknown);
}

TEST(AttachedController, CountsAsDownWhileTheLeaderStillListsItAsInSync) {
    const std::vector<std::function<void(NodeView&)>> faults{
        [](NodeView& one) { one.silence = "nothing is listening"; },
        [](NodeView& one) {
            one.state = "DRAINING";
            one.ready = false;
        },
        [](NodeView& one) {
            one.state = "STARTING";
            one.ready = false;
        }};
    for (const auto& fault : faults) {
        auto view = attached_cluster("3.9");
        fault(node(view, "controller-101"));
        EXPECT_NE(judge(view, {}).verdict, Verdict::ok);
        for (const std::string other : {"controller-102", "kafka-0"}) {
            EXPECT_NE(may_stop(view, {&other, 1}, {}).answer, Answer::yes) << other;
        }
    }
}

TEST(AttachedController, IsNeverLeftOutOfAPlanBeforeItIsAMember) {
    auto view = attached_cluster("3.9");
    view.nodes.pop_back();
    EXPECT_THAT(plan_roll(view, {}).batches, testing::IsEmpty());
}

TEST(AttachedController, AddressesAreReadLikeTheVotersOfKafka) {
    const auto found = parse_controllers(" 1@a.example.org:9093, 2@[fd00::1]:9094,").value();
    EXPECT_EQ(found.at(1).address, "a.example.org");
    EXPECT_EQ(found.at(2).port, 9094);
    for (const auto* const text :
         {"a:9093", "1@a", "-1@a:1", "x@a:1", "1@a:1,1@b:1", "1@2@a:1", "@"}) {
        EXPECT_FALSE(parse_controllers(text)) << text;
    }
}

}  // namespace
}  // namespace ballast::coordinator::test
