// What health says about applications, a starved node and a quorum without a network.
#include <gmock/gmock.h>

#include "coordinator/plan/health/causes.hpp"
#include "coordinator/plan/health/lost_majority.hpp"
#include "coordinator/plan/health/verdict.hpp"
#include "tests/unit/plan/sick_nodes.hpp"

namespace ballast::coordinator::test {
namespace {

using namespace std::chrono_literals;
using agent_api::ClientError;
using ::testing::AllOf;
using ::testing::Contains;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::Not;

ClusterView three_voters() {
    return quorum_of(3, 3, {{"orders", 2, {{{0, 1, 2}, {0, 1, 2}}}}});
}

ClientError streak(ClientError error, std::chrono::seconds time = 1min) {
    error.lasted = time;
    error.streak_readings = time / 5s + 1;
    error.streak_count = 10 * error.streak_readings;
    return error;
}

std::vector<Finding> about_applications(agent_api::ClientErrors clients,
                                        ClusterView view = three_voters()) {
    const auto before = judge(view);
    node(view, "kafka-1").symptoms = std::make_shared<const agent_api::Symptoms>(
        agent_api::Symptoms{.clients = std::move(clients)});
    auto health = judge(view);
    EXPECT_EQ(health.verdict, before.verdict);
    EXPECT_EQ(health.restart_blocked(), before.restart_blocked());
    health.findings.erase(health.findings.begin(),
                          health.findings.begin() + std::ssize(before.findings));
    for (const auto& finding : health.findings) {
        EXPECT_TRUE(finding.application) << finding.code << " has changed its place";
    }
    return health.findings;
}

TEST(ClientErrors, NameTheErrorTheBrokerAndTheTopic) {
    const auto found = about_applications(
        {.errors = {streak({"Produce", "MESSAGE_TOO_LARGE"}), streak({"Produce", "NEW_ERROR"}),
                    streak({"Produce", agent_api::kBatchTooLarge, "traces"}),
                    streak({"Produce", agent_api::kRequestFailed, "orders"})}});
    ASSERT_EQ(found.size(), 2U);
    EXPECT_THAT(found[0].message, AllOf(HasSubstr("MESSAGE_TOO_LARGE on kafka-1 since 1970"),
                                        HasSubstr("traces"), Not(HasSubstr("orders"))));
    EXPECT_THAT(found[0].next_step, HasSubstr("topic alter traces --config max.message.bytes"));
    EXPECT_THAT(found[1].message, AllOf(HasSubstr("NEW_ERROR"), HasSubstr("orders")));
}

TEST(ClientErrors, NameWhoWasDeniedOrThrottled) {
    const auto found = about_applications(
        {.errors = {streak({agent_api::kLogin, agent_api::kLoginFailed, "", "OUTSIDE"}),
                    streak({"FindCoordinator", "GROUP_AUTHORIZATION_FAILED"}),
                    streak({.error = agent_api::kLoginFailed,
                            .rejection = agent_api::Rejection{"10.0.0.7"}}),
                    streak({.error = "GROUP_AUTHORIZATION_FAILED",
                            .rejection = {{"", "User:bob", "DESCRIBE", "GROUP", "billing"}}})},
         .throttled = {{"producer_byte_rate", "", "my app", 900ms, {}, 2min},
                       {"producer_byte_rate", "", "once", 900ms, {}, 1min}}});
    ASSERT_THAT(codes(found), ElementsAre("LOGINS_FAILING", "CLIENT_ERRORS", "CLIENTS_THROTTLED"));
    EXPECT_THAT(found[0].message, AllOf(HasSubstr("OUTSIDE"), HasSubstr("10.0.0.7")));
    EXPECT_THAT(found[1].message, HasSubstr("User:bob for DESCRIBE on billing"));
    EXPECT_EQ(found[1].application, (Application{.groups = {"billing"}}));
    EXPECT_THAT(found[2].next_step, HasSubstr("--client 'my app' producer_byte_rate="));
}

TEST(ClientErrors, MustLast) {
    auto ended = streak({"Produce", "INVALID_RECORD"});
    ended.quiet = 35s;
    auto rare = streak({"Metadata", "UNKNOWN_TOPIC_OR_PARTITION"}, 1h);
    rare.streak_count = rare.streak_readings = 240;
    EXPECT_THAT(
        about_applications({.errors = {ended, rare, streak({"Produce", "INVALID_TIMESTAMP"}, 5s),
                                       streak({"Fetch", "NOT_LEADER_OR_FOLLOWER"}, 2min)}}),
        IsEmpty());
    const agent_api::ClientErrors lasting{
        .errors = {streak({"FindCoordinator", "COORDINATOR_NOT_AVAILABLE"}, 3min)}};
    EXPECT_THAT(codes(about_applications(lasting)), ElementsAre("CLIENT_ERRORS"));
    auto fenced = streak({"Heartbeat", "FENCED_INSTANCE_ID"}, 5min);
    fenced.streak_count = fenced.streak_readings = 20;
    EXPECT_THAT(codes(about_applications({.errors = {fenced}})), ElementsAre("CLIENT_ERRORS"));
    auto rolling = three_voters();
    node(rolling, "kafka-0").serves_from = rolling.now - 30s;
    EXPECT_THAT(about_applications(lasting, rolling), IsEmpty());
}

std::string cause_of(const ClusterView& view, std::string_view code) {
    const auto findings = judge(view).findings;
    const auto found = std::ranges::find(findings, code, &Finding::code);
    const auto cause =
        find_causes(view, findings).at(static_cast<std::size_t>(found - findings.begin()));
    return cause ? findings[*cause].code : "";
}

TEST(StarvedNode, HasItsPausesAndItsLostSessionAsConsequences) {
    auto view = three_voters();
    view.kafka.brokers.pop_back();
    for (const auto* const code : {agent_api::kCpuThrottled, agent_api::kGcPausesLong}) {
        give_symptom(node(view, "kafka-2"), {.code = code, .severity = agent_api::kWarning});
    }
    EXPECT_EQ(cause_of(view, "GC_PAUSES_LONG"), "CPU_THROTTLED");
    EXPECT_EQ(cause_of(view, "BROKER_NOT_REGISTERED"), "CPU_THROTTLED");
}

TEST(DisconnectedVoters, AreNamedOnceNoMajorityIsLeft) {
    auto view = three_voters();
    view.kafka.quorum.taken = view.now - 1min;
    view.kafka.controller.reset();
    const agent_api::Symptom seeks{.code = agent_api::kVoterWithoutLeader,
                                   .severity = agent_api::kWarning};
    give_symptom(node(view, "kafka-0"), seeks);
    EXPECT_THAT(codes(judge(view).findings), Not(Contains("VOTERS_DISCONNECTED")));
    give_symptom(node(view, "kafka-1"), seeks);
    EXPECT_EQ(judge(view).verdict, Verdict::unsafe);
    EXPECT_EQ(cause_of(view, "CONTROLLER_UNKNOWN"), "VOTERS_DISCONNECTED");
    EXPECT_EQ(cause_of(view, "VOTER_WITHOUT_LEADER"), "VOTERS_DISCONNECTED");
    node(view, "kafka-1").incarnation = node(view, "kafka-2").incarnation = "";
    EXPECT_THAT(codes(judge(view).findings),
                AllOf(Contains("CONTROLLERS_NO_MAJORITY"), Not(Contains("VOTERS_DISCONNECTED"))));
}

// kafka-0 has fetched the log onto a new disk, but had no vote yet when kafka-2 lost its disk too.
TEST(DisconnectedVoters, AreNotBlamedOnTheNetworkAloneIfMostDoNotLookForALeader) {
    auto view = three_voters();
    view.kafka.quorum.taken = view.now - 1min;
    view.kafka.controller.reset();
    give_symptom(node(view, "kafka-1"), {.code = agent_api::kVoterWithoutLeader});
    node(view, "kafka-2").incarnation.clear();
    for (const auto* const jvm : {"running", ""}) {
        node(view, "kafka-0").incarnation = jvm;
        std::vector<Finding> found;
        add_disconnected_voters(view, found);
        ASSERT_EQ(found.size(), 1U);
        EXPECT_THAT(found[0].message, HasSubstr("without kafka-0, kafka-2"));
        EXPECT_THAT(found[0].next_step, HasSubstr("quorum recover --dry-run"));
    }
}

// The silent voter may only be cut off, and then a majority of the disks still exists.
TEST(DisconnectedVoters, DoNotLeadToARecoveryWhileAVoterIsSilent) {
    auto view = three_voters();
    view.kafka.quorum.taken = view.now - 1min;
    view.kafka.controller.reset();
    node(view, "kafka-0").incarnation.clear();
    give_symptom(node(view, "kafka-1"), {.code = agent_api::kVoterWithoutLeader});
    node(view, "kafka-2").heard = view.now - 1min;
    std::vector<Finding> found;
    add_disconnected_voters(view, found);
    ASSERT_EQ(found.size(), 1U);
    EXPECT_THAT(found[0].next_step, AllOf(HasSubstr("own disks"), Not(HasSubstr("quorum recover")),
                                          HasSubstr("disaster-recovery")));
}

TEST(DisconnectedVoters, AreNotBlamedForSilentHosts) {
    auto view = three_voters();
    view.kafka.quorum.taken = view.now - 1min;
    give_symptom(node(view, "kafka-0"), {.code = agent_api::kVoterWithoutLeader});
    node(view, "kafka-1").heard = node(view, "kafka-2").heard = view.now - 1min;
    EXPECT_THAT(codes(judge(view).findings), Not(Contains("VOTERS_DISCONNECTED")));
}

}  // namespace
}  // namespace ballast::coordinator::test
