#include "coordinator/cli/node/orders.hpp"

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "common/agent_api/stop_purpose.hpp"
#include "tests/unit/cli/fake_agents.hpp"
#include "tests/unit/cli/fake_terminal.hpp"

namespace ballast::cli {
namespace {

using agent_api::Verb;
using test::accepted;
using test::broker;
using test::report;
using test::silence;
using test::told;
using testing::HasSubstr;

constexpr const char* kJvmA = R"(,"incarnation":"10:1:b","pid":10)";
constexpr const char* kJvmB = R"(,"incarnation":"20:2:b","pid":20)";
constexpr const char* kStoppedForGood = R"(,"intent":"stopped")";
constexpr const char* kOnHold = R"(,"on_hold":{"by":"alice","reason":"heap dump"})";

agent_api::NodeReport read(const std::string& json) {
    return agent_api::read_node_report(json, broker(0)).value();
}

struct Orders : testing::Test {
    test::ScriptedAgents agents;
    test::StillClock clock;
    test::FakeTerminal fake;
    Terminal terminal = fake.make();
    int pauses = 0;
    int broken_off_at = 0;  // the pause that the user broke off; 0: none

    std::deque<Result<coordinator::StopVerdict>> verdicts{verdict(coordinator::Answer::yes)};
    std::size_t checks = 0;
    bool force = false;

    static coordinator::StopVerdict verdict(coordinator::Answer answer, bool is_settling = false) {
        return {.stop = {.answer = answer,
                         .blockers = {{.code = "UNDER_MIN_ISR", .message = "writes would fail"}}},
                .is_settling = is_settling};
    }

    // The last verdict is repeated.
    Result<coordinator::StopVerdict> judge() {
        return verdicts.at(std::min(checks++, verdicts.size() - 1));
    }

    void serve_until_stopped() {
        agents.nodes["kafka-0"] = {
            .reports = {report(0, "SERVING", kJvmA), report(0, "STOPPED", kStoppedForGood)},
            .sends = {accepted()},
            .states = {accepted()}};
    }

    int give(Verb verb, int brokers = 1, bool wait = true) {
        OrderRequest request{.verb = verb,
                             .reason = "disk replaced",
                             .force_after = std::chrono::seconds(300),
                             .wait = wait,
                             .timeout = std::chrono::minutes(1),
                             .force = force};
        std::vector<NodeIdentity> nodes;
        for (int id = 0; id < brokers; ++id) {
            nodes.push_back(broker(id));
        }
        return give_orders({.agents = std::ref(agents),
                            .clock = clock,
                            .terminal = terminal,
                            .pause =
                                [this](std::chrono::milliseconds time) {
                                    clock.advance(time);
                                    return ++pauses == broken_off_at;
                                },
                            .judge_stop = [this](const auto& /*stop*/) { return judge(); }},
                           request, nodes);
    }
};

TEST_F(Orders, StopWaitsUntilTheJvmIsGone) {
    agents.nodes["kafka-0"] = {
        .reports = {report(0, "SERVING", kJvmA), report(0, "DRAINING", kJvmA),
                    report(0, "STOPPED", kStoppedForGood)},
        .sends = {accepted()},
        .states = {accepted()}};
    EXPECT_EQ(give(Verb::stop), 0) << fake.err;
    EXPECT_THAT(fake.out, HasSubstr("  kafka-0        DRAINING"));
    EXPECT_THAT(fake.out, HasSubstr("  kafka-0        STOPPED     stopped, 0.5 s\n"));
    ASSERT_EQ(agents.sent.size(), 1U);
    const auto& command = agents.sent[0];
    EXPECT_EQ(command.verb, Verb::stop);
    EXPECT_EQ(command.reason, "disk replaced");
    EXPECT_EQ(command.force_after, std::chrono::seconds(300));
    EXPECT_EQ(command.id.size(), 16U);
}

TEST_F(Orders, ThatAreNotSafeReachNoAgentWithoutForce) {
    const std::vector<std::pair<Result<coordinator::StopVerdict>, int>> refusals{
        {verdict(coordinator::Answer::no), 4},
        {verdict(coordinator::Answer::unknown, true), 3},
        {fail(ErrorKind::unreachable, "the coordinator is busy"), 3},
        {fail(ErrorKind::refused, "the token does not allow this"), 4}};
    agents.nodes["kafka-1"].reports = {report(1, "SERVING", kJvmB)};
    for (const auto& [refusal, code] : refusals) {
        for (const auto verb : {Verb::stop, Verb::restart}) {
            serve_until_stopped();
            verdicts = {refusal};
            fake.err.clear();
            EXPECT_EQ(give(verb, 2), code);
            EXPECT_THAT(fake.err, HasSubstr("pass --force"));
            EXPECT_THAT(agents.sent, testing::IsEmpty());
        }
    }
    serve_until_stopped();
    force = true;
    checks = 0;
    EXPECT_EQ(give(Verb::stop), 0) << fake.err;
    EXPECT_EQ(checks, 0U);
}

TEST_F(Orders, WaitForAClusterThatIsSettlingAndThenStopOnlyTheJvmThatWasChecked) {
    serve_until_stopped();
    verdicts.assign(20, verdict(coordinator::Answer::no, true));
    verdicts.emplace_back(verdict(coordinator::Answer::yes));
    EXPECT_EQ(give(Verb::stop), 0) << fake.err;
    EXPECT_THAT(fake.out, HasSubstr("waiting until kafka-0 can be stopped: writes would fail\n"));
    EXPECT_EQ(agents.sent.at(0).expected_incarnation, "10:1:b");
}

TEST_F(Orders, ToANodeWithoutAJvmNeedNoCheck) {
    agents.nodes["kafka-0"] = {
        .reports = {report(0, "BACKOFF"), report(0, "STOPPED", kStoppedForGood)},
        .sends = {accepted()},
        .states = {accepted()}};
    EXPECT_EQ(give(Verb::stop), 0) << fake.err;
    EXPECT_EQ(checks, 0U);
}

TEST_F(Orders, WithForceAlsoStopANodeWhoseAgentIsBelowTheFloor) {
    force = true;
    for (const auto& [version, names_purpose] : {std::pair{"0.4.0", false}, {"0.5.0", true}}) {
        serve_until_stopped();
        agents.nodes["kafka-0"].reports.front() =
            report(0, "SERVING", kJvmA + fmt::format(R"(,"versions":{{"agent":"{}"}})", version));
        ASSERT_EQ(give(Verb::stop), 0) << fake.err;
        EXPECT_EQ(agents.sent.back().stopped_for.has_value(), names_purpose) << version;
    }
}

TEST_F(Orders, DoNotRestartANodeOfAHostInMaintenance) {
    const auto purpose = fmt::format(R"(,"stopped_for":"{}")", agent_api::for_maintenance("b"));
    agents.nodes["kafka-0"].reports = {report(0, "STOPPED", kStoppedForGood + purpose)};
    EXPECT_EQ(give(Verb::restart), 4);
    EXPECT_THAT(fake.err, HasSubstr("ballast maintenance end b"));
    EXPECT_THAT(agents.sent, testing::IsEmpty());
}

TEST_F(Orders, RepeatedAreHarmless) {
    agents.nodes["kafka-0"].reports = {report(0, "STOPPED", kStoppedForGood)};
    EXPECT_EQ(give(Verb::stop), 0);
    EXPECT_THAT(fake.out, HasSubstr("already stopped"));
    agents.nodes["kafka-0"].reports = {report(0, "SERVING", kJvmA)};
    EXPECT_EQ(give(Verb::start), 0);
    EXPECT_THAT(fake.out, HasSubstr("already running"));
    EXPECT_EQ(give(Verb::release), 0);
    EXPECT_THAT(fake.out, HasSubstr("not on hold"));
    agents.nodes["kafka-0"].reports = {report(0, "SERVING", kOnHold)};
    EXPECT_EQ(give(Verb::hold), 0);
    EXPECT_THAT(fake.out, HasSubstr("already on hold, set by alice"));
    EXPECT_TRUE(agents.sent.empty());
}

TEST_F(Orders, ToASilentAgentAreUnreachable) {
    EXPECT_EQ(give(Verb::stop), 3);
    EXPECT_THAT(
        fake.err,
        HasSubstr("error: kafka-0: its agent is not responding: connection refused\nnext: "
                  "ballast node show kafka-0; run `ballast up` to start nodes that are down\n"));
    agents.nodes["kafka-0"].reports = {fail(ErrorKind::timed_out, "the deadline passed")};
    EXPECT_EQ(give(Verb::stop), 3);
    EXPECT_TRUE(agents.sent.empty());
}

TEST_F(Orders, AreSentAgainWithTheirIdWhileAnAgentIsReplaced) {
    agents.nodes["kafka-0"] = {
        .reports = {report(0, "SERVING", kJvmA), report(0, "STOPPED", kStoppedForGood)},
        .sends = {fail(ErrorKind::unreachable, "connection refused"), accepted()},
        .states = {accepted()}};
    EXPECT_EQ(give(Verb::stop), 0);
    ASSERT_EQ(agents.sent.size(), 2U);
    EXPECT_EQ(agents.sent[0].id, agents.sent[1].id);
    agents.sent.clear();
    agents.nodes["kafka-0"] = {.reports = {report(0, "SERVING", kJvmA)}, .sends = {}, .states = {}};
    EXPECT_EQ(give(Verb::stop), 3);
    EXPECT_EQ(agents.sent.size(), 4U);
}

TEST_F(Orders, RefusedAreToldWithTheirCode) {
    agents.nodes["kafka-0"] = {
        .reports = {report(0, "SERVING", kJvmA)},
        .sends = {fail(ErrorKind::refused, "the node is on hold by alice; orders-7 has one replica",
                       "ON_HOLD")},
        .states = {}};
    EXPECT_EQ(give(Verb::stop), 4);
    EXPECT_THAT(
        fake.err,
        HasSubstr("error: kafka-0: refused: ON_HOLD: the node is on hold by alice; orders-7 "
                  "has one replica\nnext: ballast node release kafka-0\n"));
    agents.nodes["kafka-0"].sends = {fail(ErrorKind::invalid, "/reason: one line")};
    EXPECT_EQ(give(Verb::stop), 2);
}

TEST_F(Orders, NotDoneInTimeStand) {
    agents.nodes["kafka-0"] = {.reports = {report(0, "DRAINING", R"(,"reason":"stopping")")},
                               .sends = {accepted()},
                               .states = {accepted()}};
    EXPECT_EQ(give(Verb::stop), 5);
    EXPECT_THAT(fake.err, HasSubstr("kafka-0: timed out after 1m0s; the request remains in effect "
                                    "(DRAINING: stopping)\nnext: ballast node show kafka-0\n"));
    broken_off_at = pauses + 2;
    EXPECT_EQ(give(Verb::stop), 1);
    EXPECT_THAT(fake.err, HasSubstr("interrupted while waiting; the request remains in effect"));
}

TEST_F(Orders, AreNotWaitedForWhereNobodyWantsTo) {
    agents.nodes["kafka-0"] = {
        .reports = {report(0, "SERVING", kJvmA)}, .sends = {accepted()}, .states = {}};
    EXPECT_EQ(give(Verb::stop, 1, false), 0);
    EXPECT_THAT(fake.out, HasSubstr("stop requested\n"));
    EXPECT_EQ(pauses, 0);
}

TEST_F(Orders, StartEndsWhereTheNodeIsHeld) {
    agents.nodes["kafka-0"] = {
        .reports = {report(0, "STOPPED", kStoppedForGood), report(0, "PREPARING"),
                    report(0, "HELD",
                           R"(,"code":"CLUSTER_ID_MISMATCH","reason":"another cluster's volume",)"
                           R"("next_step":"mount the right volume")")},
        .sends = {accepted()},
        .states = {accepted()}};
    EXPECT_EQ(give(Verb::start), 1);
    EXPECT_THAT(fake.err, HasSubstr("kafka-0: HELD (CLUSTER_ID_MISMATCH): another cluster's "
                                    "volume\nnext: mount the right volume\n"));
}

TEST_F(Orders, WaitThroughAnAgentThatIsGoneForAWhile) {
    agents.nodes["kafka-0"] = {.reports = {report(0, "STOPPED", kStoppedForGood), silence(),
                                           report(0, "STARTING"), report(0, "SERVING", kJvmB)},
                               .sends = {accepted()},
                               .states = {accepted()}};
    EXPECT_EQ(give(Verb::start), 0) << fake.err;
    EXPECT_THAT(fake.out, HasSubstr("its agent is not responding"));
    EXPECT_THAT(fake.out, HasSubstr("SERVING     running, 0.8 s\n"));
}

TEST_F(Orders, StopGoesToAllNodesAtOnce) {
    for (int id = 0; id < 2; ++id) {
        agents.nodes[broker(id).name] = {
            .reports = {report(id, "SERVING", kJvmA), report(id, "STOPPED", kStoppedForGood)},
            .sends = {accepted()},
            .states = {accepted()}};
    }
    agents.nodes["kafka-0"].sends = {fail(ErrorKind::refused, "no", "ON_HOLD")};
    EXPECT_EQ(give(Verb::stop, 2), 4);
    EXPECT_EQ(agents.sent.size(), 2U);
    EXPECT_THAT(fake.out, HasSubstr("  kafka-1        STOPPED     stopped, 0.2 s\n"));
}

TEST_F(Orders, RestartGoesOneByOneAndEndsAtTheFirstFailure) {
    agents.nodes["kafka-0"] = {
        .reports = {report(0, "SERVING", kJvmA), report(0, "SERVING", kJvmA),
                    report(0, "STARTING", kJvmB), report(0, "SERVING", kJvmB)},
        .sends = {accepted()},
        .states = {accepted()}};
    agents.nodes["kafka-1"] = {.reports = {report(1, "SERVING", kJvmA), report(1, "BACKOFF")},
                               .sends = {accepted()},
                               .states = {accepted(), told("failed", "CRASH_LOOP: five ends")}};
    EXPECT_EQ(give(Verb::restart, 3), 1);
    EXPECT_THAT(fake.out, HasSubstr("  kafka-0        SERVING     restarted, 0.8 s\n"));
    EXPECT_THAT(fake.err, HasSubstr("kafka-1: CRASH_LOOP: five ends\n"));
    EXPECT_THAT(fake.err, HasSubstr("not processed: kafka-2\n"));
    EXPECT_EQ(agents.sent.size(), 2U);
}

TEST_F(Orders, RestartDoesNotBeginAnotherNodeAfterTheTimeout) {
    auto& first = agents.nodes["kafka-0"];
    first = {
        .reports = {report(0, "SERVING", kJvmA)}, .sends = {accepted()}, .states = {accepted()}};
    // It is ready at the 240th poll, exactly when the minute is over.
    first.reports.insert(first.reports.end(), 239, report(0, "STARTING", kJvmB));
    first.reports.push_back(report(0, "SERVING", kJvmB));
    agents.nodes["kafka-1"] = {
        .reports = {report(1, "SERVING", kJvmA)}, .sends = {accepted()}, .states = {accepted()}};
    EXPECT_EQ(give(Verb::restart, 2), 5);
    EXPECT_EQ(agents.sent.size(), 1U);
    EXPECT_THAT(fake.err, HasSubstr("timed out after 1m0s\nnot processed: kafka-1\n"));
    EXPECT_EQ(terminal.result()["not_processed"][0].asString(), "kafka-1");
}

TEST_F(Orders, OfSeveralNodesOnlyThoseThatStaySickRestartWithoutACheck) {
    agents.nodes["kafka-0"].reports = {report(
        0, "SERVING", std::string(kJvmA) + R"(,"next_start":{"code":"BROKER_ID_MISMATCH"})")};
    // It lacks only its quorum, and finds that a few polls after kafka-2 is back.
    auto& waiting = agents.nodes["kafka-1"].reports;
    waiting.assign(5, report(1, "NO_QUORUM", kJvmA));
    waiting.emplace_back(report(1, "SERVING", kJvmA));
    const auto stopped = report(2, "STOPPED", kStoppedForGood);
    agents.nodes["kafka-2"] = {.reports = {stopped, stopped, report(2, "SERVING", kJvmB)},
                               .sends = {accepted()},
                               .states = {accepted()}};
    std::vector nodes{broker(0), broker(1), broker(2)};
    const agent_api::Agents asked = std::ref(agents);
    const OrderPorts ports{.agents = asked,
                           .clock = clock,
                           .terminal = terminal,
                           .pause = [this](std::chrono::milliseconds time) {
                               clock.advance(time);
                               return false;
                           }};
    const OrderRequest request{.verb = Verb::restart, .timeout = std::chrono::minutes(1)};
    EXPECT_EQ(restart_sick_nodes(ports, request, nodes), 0) << fake.err;
    EXPECT_THAT(nodes, testing::ElementsAre(testing::Field(&NodeIdentity::name, "kafka-0"),
                                            testing::Field(&NodeIdentity::name, "kafka-1")));

    waiting.clear();
    EXPECT_EQ(restart_sick_nodes(ports, request, nodes), 3);
    EXPECT_THAT(fake.err, HasSubstr("not processed: kafka-0\n"));
    EXPECT_EQ(agents.sent.size(), 1U);
}

TEST_F(Orders, RecordEachNodeAndTheRefusalCodeInTheResult) {
    agents.nodes["kafka-0"].reports = {report(0, "STOPPED", kStoppedForGood)};
    agents.nodes["kafka-1"] = {
        .reports = {report(1, "SERVING", kJvmA), report(1, "STOPPED", kStoppedForGood)},
        .sends = {accepted()},
        .states = {accepted()}};
    agents.nodes["kafka-2"] = {.reports = {report(2, "SERVING", kJvmA)},
                               .sends = {fail(ErrorKind::refused, "no", "ON_HOLD")},
                               .states = {}};
    EXPECT_EQ(give(Verb::stop, 3), 4);
    EXPECT_TRUE(terminal.result()["not_processed"].isArray());
    const auto& nodes = terminal.result()["nodes"];
    ASSERT_EQ(nodes.size(), 3U);
    EXPECT_TRUE(nodes[0]["ok"].asBool());
    EXPECT_FALSE(nodes[0]["accepted"].asBool());
    EXPECT_EQ(nodes[1]["name"].asString(), "kafka-1");
    EXPECT_EQ(nodes[1]["state"].asString(), "STOPPED");
    EXPECT_TRUE(nodes[1]["accepted"].asBool());
    EXPECT_FALSE(nodes[2]["ok"].asBool());
    EXPECT_EQ(terminal.failure().code, "ON_HOLD");
}

TEST(OrderVerdict, ReleaseWaitsForANodeThatShallRun) {
    const auto judged = [](const std::string& json) {
        return judge_order(Verb::release, "", read(json), {}).step;
    };
    using enum OrderVerdict::Step;
    EXPECT_EQ(judged(report(0, "HELD", kOnHold)), wait);
    EXPECT_EQ(judged(report(0, "PREPARING")), wait);
    EXPECT_EQ(judged(report(0, "SERVING")), done);
    EXPECT_EQ(judged(report(0, "HELD", R"(,"code":"WRONG_JAVA")")), failed);
    EXPECT_EQ(judged(report(0, "STOPPED", kStoppedForGood)), done);
}

TEST(OrderVerdict, AnOrderThatWasReplacedHasFailed) {
    const auto view = read(report(0, "DRAINING"));
    const auto verdict =
        judge_order(Verb::start, "", view,
                    agent_api::CommandState{.state = "superseded", .message = "by stop 7"});
    EXPECT_EQ(verdict.step, OrderVerdict::Step::failed);
    EXPECT_EQ(verdict.text, "the request was superseded by another command: by stop 7");
    const auto stopped = read(report(0, "STOPPED", kStoppedForGood));
    EXPECT_EQ(judge_order(Verb::restart, "", stopped, {}).step, OrderVerdict::Step::failed);
    EXPECT_EQ(judge_order(Verb::hold, "", stopped, {}).step, OrderVerdict::Step::wait);
}

}  // namespace
}  // namespace ballast::cli
