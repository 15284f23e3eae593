// `ballast agent upgrade` while the coordinator is down.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "coordinator/cli/node/orders.hpp"
#include "tests/unit/cli/fake_agents.hpp"
#include "tests/unit/cli/fake_terminal.hpp"

namespace ballast::cli {
namespace {

using test::accepted;
using test::broker;
using test::report;
using test::silence;
using testing::HasSubstr;

std::string with_agent(int id, int agent_pid, const std::string& version, int jvm = 50) {
    return report(id, "SERVING",
                  R"(,"agent_pid":)" + std::to_string(agent_pid) + R"(,"pid":)" +
                      std::to_string(jvm) + R"(,"incarnation":")" + std::to_string(jvm) +
                      R"(","versions":{"agent":")" + version + "\"}");
}

const std::string kDone = test::told("done");
const std::string kSum(64, 'a');

struct AgentUpgrade : testing::Test {
    test::ScriptedAgents agents;
    test::StillClock clock;
    test::FakeTerminal fake;
    Terminal terminal = fake.make();

    int upgrade(int brokers = 1) {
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
                                    return false;
                                }},
                           {.verb = agent_api::Verb::upgrade_agent,
                            .reason = "test",
                            .force_after = {},
                            .timeout = std::chrono::minutes(1),
                            .binary = "/opt/new/ballast-agent",
                            .sha256 = kSum},
                           nodes);
    }
};

TEST_F(AgentUpgrade, IsProvedByTheNewAgentWithTheSameJvm) {
    agents.nodes["kafka-0"] = {
        .reports = {with_agent(0, 40, "0.1.0"), with_agent(0, 40, "0.1.0"), silence(),
                    with_agent(0, 41, "0.2.0"), with_agent(0, 41, "0.2.0")},
        .sends = {accepted()},
        .states = {accepted(), accepted(), kDone}};
    EXPECT_EQ(upgrade(), 0) << fake.err;
    EXPECT_THAT(fake.out, HasSubstr("agent 0.1.0 -> 0.2.0, pid 40 -> 41, JVM 50 kept running"));
    ASSERT_EQ(agents.sent.size(), 1U);
    EXPECT_EQ(agents.sent[0].verb, agent_api::Verb::upgrade_agent);
    EXPECT_EQ(agents.sent[0].binary, "/opt/new/ballast-agent");
    EXPECT_EQ(agents.sent[0].sha256, kSum);
}

TEST_F(AgentUpgrade, ARefusedBinaryIsARefusal) {
    agents.nodes["kafka-0"] = {.reports = {with_agent(0, 40, "0.1.0"), with_agent(0, 40, "0.1.0")},
                               .sends = {accepted()},
                               .states = {test::told("failed", "it may be written by others")}};
    EXPECT_EQ(upgrade(), 4);
    EXPECT_THAT(fake.err, HasSubstr("nothing was changed: it may be written by others"));
}

TEST_F(AgentUpgrade, EndsWhereANodeWentBackToItsOldAgent) {
    agents.nodes["kafka-0"] = {
        .reports = {with_agent(0, 40, "0.1.0"), with_agent(0, 42, "0.1.0")},
        .sends = {accepted()},
        .states = {test::told("failed", "it ended with exit 1 after 0.3 s")}};
    EXPECT_EQ(upgrade(3), 1);
    EXPECT_THAT(fake.err, HasSubstr("error: kafka-0: rolled back to the previous agent: it ended "
                                    "with exit 1 after 0.3 s\n"));
    EXPECT_THAT(fake.err, HasSubstr("not processed: kafka-1, kafka-2\n"));
    EXPECT_EQ(agents.sent.size(), 1U);
}

TEST_F(AgentUpgrade, SaysThatAJvmIsAnotherOne) {
    agents.nodes["kafka-0"] = {
        .reports = {with_agent(0, 40, "0.1.0"), with_agent(0, 41, "0.2.0", 60)},
        .sends = {accepted()},
        .states = {kDone}};
    EXPECT_EQ(upgrade(), 1);
    EXPECT_THAT(fake.err, HasSubstr("its JVM did not keep running: it was 50 and is now 60"));
}

TEST_F(AgentUpgrade, OfASilentAgentIsUnreachable) {
    EXPECT_EQ(upgrade(2), 3);
    EXPECT_THAT(fake.err, HasSubstr("kafka-0: its agent is not responding"));
    EXPECT_THAT(fake.err, HasSubstr("not processed: kafka-1\n"));
    agents.nodes["kafka-0"].reports = {fail(ErrorKind::timed_out, "the deadline passed")};
    EXPECT_EQ(upgrade(), 3);
    EXPECT_TRUE(agents.sent.empty());
}

TEST_F(AgentUpgrade, RefusedIsToldWithItsCode) {
    agents.nodes["kafka-0"] = {.reports = {with_agent(0, 40, "0.1.0")},
                               .sends = {fail(ErrorKind::refused, "init is too old", "OLD_INIT")},
                               .states = {}};
    EXPECT_EQ(upgrade(), 4);
    EXPECT_THAT(fake.err, HasSubstr("error: kafka-0: refused: OLD_INIT: init is too old\n"));
}

TEST_F(AgentUpgrade, TimesOut) {
    agents.nodes["kafka-0"] = {
        .reports = {with_agent(0, 40, "0.1.0")}, .sends = {accepted()}, .states = {accepted()}};
    EXPECT_EQ(upgrade(), 5);
    EXPECT_THAT(fake.err, HasSubstr("timed out after 1m0s; the request remains in effect"));
    // A new pid alone proves nothing: it may be the old agent's next life.
    agents.nodes["kafka-0"].reports = {with_agent(0, 40, "0.1.0"), with_agent(0, 41, "0.1.0")};
    EXPECT_EQ(upgrade(), 5);
}

}  // namespace
}  // namespace ballast::cli
