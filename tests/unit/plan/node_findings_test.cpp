// What health makes of the symptoms and warnings of nodes.
#include <gmock/gmock.h>

#include "coordinator/plan/health/causes.hpp"
#include "coordinator/plan/health/verdict.hpp"
#include "coordinator/plan/stops/may_stop.hpp"
#include "tests/unit/plan/sick_nodes.hpp"

namespace ballast::coordinator::test {
namespace {

using ::testing::Contains;
using ::testing::HasSubstr;
using ::testing::Not;

ClusterView three_with_isr(const std::vector<std::int32_t>& isr,
                           const std::string& topic = "orders") {
    return quorum_of(3, 3, {{topic, 2, {{{2, 0, 1}, isr}}}});
}

Finding finding_named(const ClusterView& view, const std::string& code) {
    const auto findings = judge(view).findings;
    const auto found = std::ranges::find(findings, code, &Finding::code);
    return found == findings.end() ? Finding{} : *found;
}

std::vector<std::string> root_causes(const ClusterView& view) {
    const auto findings = judge(view).findings;
    const auto causes = find_causes(view, findings);
    std::vector<std::string> roots;
    for (std::size_t i = 0; i < findings.size(); ++i) {
        EXPECT_FALSE(causes[i] && causes[*causes[i]]) << findings[i].code;
        if (!causes[i]) {
            roots.push_back(findings[i].code);
        }
    }
    return roots;
}

agent_api::Symptom damage_on(std::int32_t broker, const std::string& partition = "orders-0") {
    return {.code = agent_api::kReplicaDamaged,
            .severity = agent_api::kWarning,
            .next_step = "run replace-replica",
            .partition = partition,
            .damaged_broker = broker,
            .last_seen = WallTime{} + std::chrono::hours{1}};
}

TEST(NodeFindings, AHungDiskIsTheCauseAndOnlyItsBrokerMayStop) {
    auto view = three_with_isr({2, 0, 1});
    auto& sick = node(view, "kafka-2");
    hang_disk(sick);
    EXPECT_EQ(judge(view).verdict, Verdict::unsafe);
    EXPECT_NE(may_stop(view, std::vector<std::string>{"kafka-0"}, {}).answer, Answer::yes);
    sick.state = "FROZEN";
    sick.ready = false;
    EXPECT_EQ(may_stop(view, std::vector<std::string>{"kafka-2"}, {}).answer, Answer::yes);
    EXPECT_THAT(root_causes(view), ::testing::ElementsAre("DISK_HUNG"));
    EXPECT_THAT(finding_named(view, "DISK_HUNG").next_step,
                HasSubstr("`ballast node stop kafka-2"));
}

TEST(NodeFindings, TheLastInSyncReplicaIsNeverToldToStop) {
    auto view = three_with_isr({2});
    hang_disk(node(view, "kafka-2"));
    for (const auto* const intent : {"running", "stopped"}) {
        node(view, "kafka-2").intent = intent;
        const auto advice = finding_named(view, "DISK_HUNG").next_step;
        EXPECT_THAT(advice, HasSubstr("last in-sync replica"));
        EXPECT_THAT(advice, Not(HasSubstr("ballast node stop")));
    }
}

TEST(NodeFindings, NoAdviceStartsABrokerWhoseJvmRuns) {
    for (const auto* const state : {"FROZEN", "DRAINING", "STARTING"}) {
        auto view = three_with_isr({0, 1});
        take_down(view, "kafka-2");
        node(view, "kafka-2").state = state;
        view.kafka.quorum.voters.back().follows = false;
        for (const auto& finding : judge(view).findings) {
            EXPECT_FALSE(finding.next_step.starts_with("start")) << state << " " << finding.code;
        }
    }
}

TEST(NodeFindings, ABrokerIsSlowOnlyIfDiskAndRequestsAreSlowerThanTheOthers) {
    const std::vector<std::tuple<int, double, int, std::string>> cases{
        {1900, 800, 4, "BROKER_SLOW"},
        {1900, 2, 4, "DISK_SLOW"},
        {1900, 800, 900, "DISK_SLOW"},
        {40, 800, 4, ""}};
    for (const auto& [sync, produce, others, expected] : cases) {
        auto view = three_with_isr({2, 0, 1});
        set_speed(node(view, "kafka-0"), others, 1);
        set_speed(node(view, "kafka-1"), others, 1);
        set_speed(node(view, "kafka-2"), sync, produce);
        const auto health = judge(view);
        EXPECT_EQ(health.findings.empty() ? "" : health.findings.front().code, expected);
        EXPECT_EQ(health.verdict == Verdict::ok, expected != "BROKER_SLOW");
        EXPECT_FALSE(health.restart_blocked());
    }
}

TEST(NodeFindings, DamageOfALeaderExplainsItsFollowerOnce) {
    auto view = three_with_isr({2, 0});
    give_symptom(node(view, "kafka-0"), damage_on(2));
    give_symptom(node(view, "kafka-1"), damage_on(2));
    EXPECT_THAT(root_causes(view), ::testing::ElementsAre("REPLICA_DAMAGED"));
    EXPECT_THAT(finding_named(view, "REPLICA_DAMAGED").next_step, HasSubstr("replace-replica"));
    node(view, "kafka-2").symptoms = std::make_shared<const agent_api::Symptoms>(
        agent_api::Symptoms{.jvm_started = WallTime{} + std::chrono::hours{2}});
    EXPECT_THAT(codes(judge(view).findings), Not(Contains("REPLICA_DAMAGED")));
}

TEST(NodeFindings, WithoutASoundCopyTheAdviceSaysWhatIsLost) {
    auto view = three_with_isr({2, 0});
    give_symptom(node(view, "kafka-1"), damage_on(2));
    give_symptom(node(view, "kafka-0"), damage_on(2));
    give_symptom(node(view, "kafka-0"), damage_on(0));
    EXPECT_THAT(finding_named(view, "REPLICA_DAMAGED").message,
                HasSubstr("no other replica has a sound copy"));
    EXPECT_THAT(finding_named(view, "REPLICA_DAMAGED").next_step, HasSubstr("are lost"));
    take_down(view, "kafka-1");
    node(view, "kafka-1").symptoms.reset();
    EXPECT_THAT(finding_named(view, "REPLICA_DAMAGED").next_step, HasSubstr("Delete nothing"));
}

TEST(NodeFindings, NoAdviceTruncatesAnInternalTopic) {
    for (const std::string topic :
         {"__consumer_offsets", "__transaction_state", "__share_group_state",
          "__remote_log_metadata", "__ballast_mirror.old", "__ballast_canary"}) {
        auto view = cluster_of(3, 3, {{topic, 1, {{{2}, {2}}}}});
        auto damage = damage_on(2);
        damage.partition = topic + "-0";
        give_symptom(node(view, "kafka-2"), damage);
        EXPECT_THAT(
            finding_named(view, "REPLICA_DAMAGED").next_step,
            ::testing::AllOf(Not(HasSubstr("truncate")),
                             HasSubstr(topic == "__ballast_canary" ? "--allow-internal"
                                                                   : "cleaner-offset-checkpoint")));
    }
}

TEST(NodeFindings, AFollowerThatIsMerelyBehindMayHaveASoundCopy) {
    auto view = three_with_isr({2});
    give_symptom(node(view, "kafka-0"), damage_on(2));
    EXPECT_THAT(finding_named(view, "REPLICA_DAMAGED").next_step, HasSubstr("bring kafka-1 back"));
}

TEST(NodeFindings, TwoSickBrokersAreNotBothToldToStop) {
    auto view = quorum_of(5, 3, {});
    hang_disk(node(view, "kafka-3"));
    hang_disk(node(view, "kafka-4"));
    EXPECT_THAT(finding_named(view, "DISK_HUNG").next_step, HasSubstr("Do not stop"));
}

TEST(NodeFindings, DamageEndsWithItsPartition) {
    auto view = three_with_isr({2, 0, 1});
    give_symptom(node(view, "kafka-0"), damage_on(2, "deleted-0"));
    give_symptom(node(view, "kafka-0"),
                 {.code = agent_api::kReplicationFailed, .severity = "warning"});
    EXPECT_TRUE(judge(view).findings.empty());
}

TEST(NodeFindings, FailedFetchesCountOnlyIfTheLeaderServesAndTheFollowerIsBehind) {
    for (const auto& isr : {std::vector{2, 0}, {2, 0, 1}, {0, 2}}) {
        auto view = three_with_isr(isr);
        give_symptom(node(view, "kafka-1"), {.code = agent_api::kLeaderUnreachable,
                                             .severity = "warning",
                                             .unreachable_broker = 2});
        EXPECT_EQ(root_causes(view) == std::vector<std::string>{"LEADER_UNREACHABLE"},
                  (isr == std::vector{2, 0}));
        node(view, "kafka-2").serves_from = view.now;
        EXPECT_THAT(codes(judge(view).findings), Not(Contains("LEADER_UNREACHABLE")));
    }
}

TEST(NodeFindings, AConnectionLimitExplainsAnUnansweredProbe) {
    auto view = three_with_isr({2, 0, 1});
    node(view, "kafka-1").ready = false;
    give_symptom(node(view, "kafka-1"),
                 {.code = agent_api::kConnectionLimitReached, .severity = "critical"});
    EXPECT_THAT(root_causes(view), ::testing::ElementsAre("CONNECTION_LIMIT_REACHED"));
}

TEST(NodeFindings, WhatIsAboutToExpireIsAWarningThatBlocksNoRestart) {
    for (const auto* const code :
         {"CERTIFICATE_EXPIRING", "METRICS_CERTIFICATE_EXPIRING", "VAULT_TOKEN_EXPIRING"}) {
        auto view = three_with_isr({2, 0, 1});
        node(view, "kafka-1").conditions = {{code, "in ten days", ""}};
        EXPECT_EQ(judge(view).verdict, Verdict::degraded) << code;
        EXPECT_FALSE(judge(view).restart_blocked()) << code;
    }
}

TEST(NodeFindings, WarningsOfANodeAppearAndBlockNoRestart) {
    auto view = three_with_isr({2, 0, 1});
    node(view, "kafka-1").conditions = {{"CLOCK_JUMP", "the clock jumped", ""}};
    give_symptom(node(view, "kafka-1"), {.code = "OF_A_NEWER_AGENT", .severity = "notice"});
    EXPECT_THAT(codes(judge(view).findings),
                ::testing::ElementsAre("CLOCK_JUMP", "OF_A_NEWER_AGENT"));
    EXPECT_EQ(judge(view).verdict, Verdict::ok);
    node(view, "kafka-1").conditions.push_back({"LISTENER_CERTIFICATE_EXPIRING", "tomorrow", ""});
    give_symptom(node(view, "kafka-2"), damage_on(2));
    EXPECT_EQ(judge(view).verdict, Verdict::degraded);
    EXPECT_FALSE(judge(view).restart_blocked());
}

}  // namespace
}  // namespace ballast::coordinator::test
