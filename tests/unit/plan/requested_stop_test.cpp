// What `node stop` and `node restart` may do without a consent, and the advice that follows.
#include "coordinator/plan/stops/requested_stop.hpp"

#include <gmock/gmock.h>

#include "coordinator/plan/health/failing_nodes.hpp"
#include "coordinator/plan/health/verdict.hpp"
#include "coordinator/plan/stops/departures.hpp"
#include "coordinator/plan/stops/evictions.hpp"
#include "tests/unit/plan/sick_nodes.hpp"

namespace ballast::coordinator::test {
namespace {

using ::testing::Contains;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::Not;

ClusterView combined_cluster(const std::vector<std::int32_t>& isr = {0, 1, 2}) {
    return quorum_of(3, 3, {{"orders", 2, {{{0, 1, 2}, isr}}}});
}

ClusterView without_kafka_two() {
    auto view = combined_cluster({0, 1});
    take_down(view, "kafka-2");
    node(view, "kafka-2").incarnation.clear();
    view.kafka.quorum.voters[2].follows = false;
    return view;
}

Answer answer_to_stop(const ClusterView& view, std::vector<std::string> nodes) {
    return judge_requested_stop(view, {.nodes = std::move(nodes)}).stop.answer;
}

void wait_for_index(NodeView& broker, const char* severity = agent_api::kInformation) {
    give_symptom(broker, {.code = agent_api::kRemoteIndexLoading, .severity = severity});
}

std::string advice_with_consent(const ClusterView& view, const std::string& advice) {
    std::vector<Finding> findings{{.next_step = advice}};
    add_consents_to_advice(view, findings);
    return findings.front().next_step;
}

TEST(RequestedStop, OfServingNodesHasTheAnswerOfMayStop) {
    EXPECT_EQ(answer_to_stop(combined_cluster(), {"kafka-1"}), Answer::yes);
    EXPECT_EQ(answer_to_stop(combined_cluster(), {"kafka-0", "kafka-1"}), Answer::no);
    EXPECT_EQ(answer_to_stop(without_kafka_two(), {"kafka-1"}), Answer::no);
    EXPECT_EQ(answer_to_stop(combined_cluster(), {"kafka-9"}), Answer::no);
    auto stale = combined_cluster();
    stale.kafka.taken.reset();
    const auto verdict = judge_requested_stop(stale, {.nodes = {"kafka-1"}});
    EXPECT_EQ(verdict.stop.answer, Answer::unknown);
    EXPECT_TRUE(verdict.is_settling);
}

TEST(RequestedStop, OfANodeThatServesNobodyIsAllowedInASickCluster) {
    for (const auto* const state : {"STARTING", "RECOVERING", "FROZEN", "DRAINING"}) {
        auto view = without_kafka_two();
        take_down(view, "kafka-1");
        node(view, "kafka-1").state = state;
        view.kafka.quorum.leader.reset();
        view.kafka.taken.reset();
        EXPECT_TRUE(judge_requested_stop(view, {.nodes = {"kafka-1", "kafka-2"}}).is_harmless)
            << state;
        EXPECT_NE(answer_to_stop(view, {"kafka-0", "kafka-1"}), Answer::yes) << state;
    }
}

TEST(RequestedStop, KeepsANodeThatIsNotReadyButStillServes) {
    auto view = without_kafka_two();
    auto& broker = node(view, "kafka-1");
    broker.ready = false;
    for (const auto* const state : {"SERVING", "STARTING", "RECOVERING"}) {
        broker.state = state;
        EXPECT_THAT(codes(judge_requested_stop(view, {.nodes = {"kafka-1"}}).stop.blockers),
                    Contains("CONTROLLERS_NO_MAJORITY"))
            << state;
    }
}

TEST(RequestedStop, OfARecoveringVoterConcernsOnlyTheQuorum) {
    auto view = quorum_of(3, 3, {{"single", 1, {{{1}, {1}}}}});
    take_down(view, "kafka-1");
    node(view, "kafka-1").state = "RECOVERING";
    EXPECT_EQ(answer_to_stop(view, {"kafka-1"}), Answer::yes);
}

TEST(RequestedStop, CountsAVoterThatIsShuttingDownAsDown) {
    auto view = quorum_of(3, 3, {});
    node(view, "kafka-0").state = "DRAINING";
    EXPECT_EQ(answer_to_stop(view, {"kafka-1"}), Answer::no);
}

TEST(RequestedStop, NeedsANodeThatCanStartAgainUnlessTheRestartRepairsIt) {
    auto view = combined_cluster();
    auto& broker = node(view, "kafka-1");
    broker.next_start_held = "DISK_FULL: no space";
    const StopRequest restart{.nodes = {"kafka-1"}, .restarts = true};
    EXPECT_EQ(judge_requested_stop(view, restart).stop.answer, Answer::no);
    broker.restart_helps = true;
    EXPECT_EQ(judge_requested_stop(view, restart).stop.answer, Answer::yes);
    EXPECT_EQ(answer_to_stop(view, {"kafka-1"}), Answer::no);
}

TEST(RequestedStop, SaysWhenTheNarrowConsentIsEnough) {
    const auto view = quorum_of(3, 3, {{"single", 1, {{{1}, {1}}}}});
    EXPECT_TRUE(judge_requested_stop(view, {.nodes = {"kafka-1"}}).is_excusable);
    EXPECT_EQ(
        judge_requested_stop(view, {.nodes = {"kafka-1"}, .policy = {.allow_unavailable = true}})
            .stop.answer,
        Answer::yes);
    EXPECT_FALSE(judge_requested_stop(without_kafka_two(), {.nodes = {"kafka-1"}}).is_excusable);
}

TEST(RequestedStop, WaitsOnlyForReplicasOfANodeThatHasJustStarted) {
    auto view = combined_cluster({0, 1});
    view.wall += std::chrono::hours{1};
    EXPECT_FALSE(judge_requested_stop(view, {.nodes = {"kafka-1"}}).is_settling);
    node(view, "kafka-2").since = std::chrono::floor<std::chrono::seconds>(view.wall);
    EXPECT_TRUE(judge_requested_stop(view, {.nodes = {"kafka-1"}}).is_settling);
    view.wall -= std::chrono::minutes{30};
    EXPECT_FALSE(judge_requested_stop(view, {.nodes = {"kafka-1"}}).is_settling)
        << "the clock has jumped back";
}

TEST(ACrash, DoesNotStayRecentIfTheClockHasJumpedBack) {
    auto view = cluster_of(3, 1, {});
    node(view, "kafka-0").crashed = view.wall;
    EXPECT_TRUE(has_crashing_broker(view));
    view.wall -= std::chrono::hours{1};
    EXPECT_FALSE(has_crashing_broker(view));
}

TEST(StopReservation, RefusesASecondStopUntilItLapses) {
    auto view = combined_cluster();
    Departures departures;
    const auto reserve = [&](const char* name) {
        return departures.reserve(view, {.nodes = {name}}, view.now).stop.answer;
    };
    EXPECT_EQ(reserve("kafka-0"), Answer::yes);
    EXPECT_EQ(reserve("kafka-1"), Answer::no);
    EXPECT_NE(departures.ask(view, "kafka-1", view.now).answer, Answer::yes);
    EXPECT_EQ(reserve("kafka-0"), Answer::yes);
    view.now += Departures::kReservationLapses + std::chrono::seconds{1};
    view.kafka.taken = view.kafka.quorum.taken = view.now;
    for (auto& each : view.nodes) {
        each.heard = view.now;
    }
    EXPECT_EQ(reserve("kafka-1"), Answer::yes);
}

TEST(StopAdvice, GetsTheConsentThatItNeeds) {
    const std::string advice = "repair the disk, then run `ballast node restart kafka-1`";
    EXPECT_EQ(advice_with_consent(combined_cluster(), advice), advice);
    EXPECT_THAT(advice_with_consent(quorum_of(3, 3, {{"single", 1, {{{1}, {1}}}}}), advice),
                HasSubstr("`ballast node restart kafka-1 --allow-unavailable`. That means "
                          "downtime, because kafka-1 has the only replica"));
    EXPECT_THAT(advice_with_consent(without_kafka_two(), advice),
                testing::AllOf(testing::StartsWith("kafka-1 cannot be stopped safely now"),
                               HasSubstr("`ballast node restart kafka-1 --force`")));
}

TEST(StopAdvice, BeginsWithWhatNoFlagShouldOverride) {
    const std::string advice = "run `ballast node restart kafka-1`";
    auto view = combined_cluster();
    auto& broker = node(view, "kafka-1");
    give_symptom(broker,
                 {.code = "LOG_DIR_OFFLINE", .severity = agent_api::kWarning, .next_step = advice});
    const auto advice_during = [&](const PlannedRestarts& planned) {
        const auto findings = judge(view, planned).findings;
        const auto found = std::ranges::find(findings, "LOG_DIR_OFFLINE", &Finding::code);
        return found == findings.end() ? "" : found->next_step;
    };
    EXPECT_EQ(advice_during({.operation = "drain-2"}), advice);
    EXPECT_EQ(advice_during({.operation = "roll-3", .ends_jvms = true}),
              "first run `ballast operations pause roll-3 --wait`; " + advice);
    broker.on_hold = true;
    EXPECT_EQ(advice_during({}), "end the hold with `ballast node release kafka-1`; " + advice);
}

TEST(StopAdvice, ForAHungDiskNeedsNoConsent) {
    auto view = combined_cluster();
    hang_disk(node(view, "kafka-2"));
    node(view, "kafka-2").next_start_held = "DIRECTORY_NOT_WRITABLE: it hangs";
    const auto findings = judge(view).findings;
    EXPECT_THAT(std::ranges::find(findings, "DISK_HUNG", &Finding::code)->next_step,
                HasSubstr("run `ballast node stop kafka-2 --no-wait`"));
    EXPECT_EQ(answer_to_stop(view, {"kafka-2"}), Answer::yes);
}

TEST(RemoteIndex, KeepsOtherBrokersRunningWhileOneWaitsForIt) {
    auto view = quorum_of(4, 3, {{"orders", 2, {{{0, 1, 2}, {0, 1, 2}}}}}, true);
    wait_for_index(node(view, "kafka-0"));
    const auto may = may_stop(view, std::vector<std::string>{"kafka-2"}, {});
    EXPECT_EQ(may.answer, Answer::unknown);
    EXPECT_THAT(codes(may.blockers), ElementsAre("REMOTE_INDEX_LOADING"));
    EXPECT_EQ(eviction_budget(view, Role::kafka), 0);
    EXPECT_TRUE(judge(view).restart_blocked());
    EXPECT_THAT(codes(judge(view).findings), Not(Contains("UNDER_REPLICATED")));
}

TEST(RemoteIndex, DoesNotBlockItsOwnRepair) {
    auto view = combined_cluster();
    wait_for_index(node(view, "kafka-1"));
    EXPECT_EQ(answer_to_stop(view, {"kafka-1"}), Answer::yes);
    const RollOptions all{.nodes = {"kafka-0", "kafka-1", "kafka-2"}};
    EXPECT_THAT(plan_apply(view, all).refused, testing::IsEmpty());
    EXPECT_THAT(plan_roll(view, all).batches.at(0).nodes, ElementsAre("kafka-1"));
    view = combined_cluster();
    wait_for_index(node(view, "kafka-1"), agent_api::kWarning);
    EXPECT_EQ(answer_to_stop(view, {"kafka-2"}), Answer::yes);
}

}  // namespace
}  // namespace ballast::coordinator::test
