#include "coordinator/reconcile/recovery_plan.hpp"

#include <gmock/gmock.h>

#include "coordinator/plan/health/lost_majority.hpp"
#include "coordinator/plan/health/verdict.hpp"
#include "coordinator/plan/stops/evictions.hpp"
#include "coordinator/reconcile/member_goals.hpp"

namespace ballast::coordinator {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;

template <class T>
std::string code_of(const Result<T>& result) {
    return result ? "accepted" : result.error().code;
}

// controller-100 lags behind the broker, and the other two controllers have empty disks.
class RecoveryPlan : public testing::Test {
  protected:
    LogSurvey survey{{"kafka-0", 0, true, false, log("broker", 5, 90)},
                     {"controller-100", 100, false, true, log("a", 4, 95)},
                     {"controller-101", 101, false, true, log("new", 0, 0)},
                     {"controller-102", 102, false, true, log("new", 0, 0)}};
    ClusterView view;

    static agent_api::MetadataLogReport log(const char* directory, int epoch, int offset) {
        return {.directory = directory,
                .end = {epoch, offset},
                .highest_epoch = epoch,
                .voters = {{100, "a"}, {101, "b"}, {102, "c"}}};
    }
    void silence(std::size_t node) { survey[node].log = fail(ErrorKind::unreachable, "no answer"); }
    void elect() {
        view.kafka.quorum = {
            .taken = view.now, .leader = 0, .voters = {{.id = 0, .follows = true}}};
    }
    void add_combined_nodes() {
        for (const int id : {0, 1, 2}) {
            view.nodes.push_back({.name = "kafka-" + std::to_string(id),
                                  .id = id,
                                  .address = std::to_string(id),
                                  .heard = view.now,
                                  .born = true,
                                  .controllers = "0,1,2",
                                  .metadata_log_empty = id > 0});
        }
    }
};

TEST_F(RecoveryPlan, TheHighestEpochWinsAndTheNewOneExceedsAllElections) {
    survey[1].log->highest_epoch = 700;
    const auto goal = plan_recovery(survey).value();
    EXPECT_EQ(goal.recovery, (RecoveryGoal{"kafka-0", "controller-100", 5, 90, 1'000'700}));
    EXPECT_THAT(goal.also_lost, ElementsAre("controller-101", "controller-102"));
}

TEST_F(RecoveryPlan, AVoterHasItsDiskOnlyWithItsDirectoryIdAndALog) {
    survey[2].log = log("b", 1, 1);
    EXPECT_EQ(code_of(plan_recovery(survey)), "MAJORITY_HAS_DISKS");
    for (const auto& other : {log("b", 0, 0), log("new", 5, 90)}) {
        survey[2].log = other;
        EXPECT_THAT(plan_recovery(survey).value().also_lost,
                    ElementsAre("controller-101", "controller-102"));
    }
}

TEST_F(RecoveryPlan, NeedsADynamicQuorumAControllerAndALog) {
    silence(1);
    EXPECT_EQ(plan_recovery(survey).value().recovery.leader, "controller-101");
    survey[2].is_broker = true;
    survey[3].log->directory.clear();
    EXPECT_EQ(code_of(plan_recovery(survey)), "NO_CONTROLLER");
    survey[0].log->voters.clear();
    EXPECT_EQ(code_of(plan_recovery(survey)), "STATIC_QUORUM");
    silence(0);
    EXPECT_EQ(code_of(plan_recovery(survey)), "NO_METADATA_LOG");
}

TEST_F(RecoveryPlan, RefusesZooKeeperMigrationsUntestedVersionsAndALeader) {
    document::Document document;
    document.kafka.version = "3.9.2";
    document.zookeeper.replicas = 3;
    EXPECT_EQ(code_of(check_recoverable(view, document)), "NOT_KRAFT");
    document.controllers.replicas = 3;
    EXPECT_EQ(code_of(check_recoverable(view, document)), "MIGRATION_UNFINISHED");
    document.zookeeper.replicas = 0;
    EXPECT_TRUE(check_recoverable(view, document));
    view.nodes.push_back({.version = "9.0.0"});
    EXPECT_EQ(code_of(check_recoverable(view, document)), "VERSION_NOT_TESTED");
    elect();
    EXPECT_EQ(code_of(check_recoverable(view, document)), "QUORUM_HAS_LEADER");
}

TEST_F(RecoveryPlan, TheConsentNamesEachLostNodeAndCountsForOneLog) {
    auto goal = plan_recovery(survey).value();
    const auto named = goal.also_lost;
    const auto id = loss_of_recovery(goal).id();
    EXPECT_TRUE(check_recovery_consent(goal, named, id));
    EXPECT_EQ(code_of(check_recovery_consent(goal, named, "")), "NOT_CONFIRMED");
    EXPECT_EQ(code_of(check_recovery_consent(goal, {"controller-100"}, id)), "NOT_LOST");
    ++goal.recovery.end_offset;
    EXPECT_EQ(code_of(check_recovery_consent(goal, named, id)), "NOT_CONFIRMED");
    silence(0);
    EXPECT_EQ(code_of(check_recovery_consent(*plan_recovery(survey), named, id)), kLostNotNamed);
    EXPECT_FALSE(guard::check_session_limits({.recovers_quorum = true}));
}

TEST_F(RecoveryPlan, StopsIfTheFactsChangeBeforeTheLogIsInstalled) {
    const auto goal = plan_recovery(survey).value();
    for (auto& node : survey) {
        node.is_controller = false;  // The coordinator has restarted.
    }
    EXPECT_EQ(objection_to_recovery(goal, view, survey), std::nullopt);
    ++survey[0].log->end.offset;
    EXPECT_THAT(objection_to_recovery(goal, view, survey).value(),
                testing::Optional(HasSubstr("have changed")));
    survey[2].log = log("b", 5, 91);
    EXPECT_THAT(objection_to_recovery(goal, view, survey).value(),
                testing::Optional(HasSubstr("still have their disks")));
    silence(0);
    EXPECT_FALSE(objection_to_recovery(goal, view, survey));
    survey[1].log->joined_epoch = goal.recovery.new_epoch;
    EXPECT_EQ(objection_to_recovery(goal, view, survey), std::nullopt);
}

TEST_F(RecoveryPlan, HealthNamesTheCommandOnlyForDisksThatAreKnownToBeEmpty) {
    add_combined_nodes();
    EXPECT_THAT(find_lost_majority(view).at(0).next_step, HasSubstr("quorum recover"));
    view.nodes[2].metadata_log_empty.reset();
    EXPECT_TRUE(find_lost_majority(view).empty());
    view.nodes[2].metadata_log_empty = true;
    view.nodes[2].heard.reset();
    EXPECT_TRUE(find_lost_majority(view).empty());
}

TEST_F(RecoveryPlan, HealthNamesTheCombinedNodesThatACancelLeftWithoutAVote) {
    add_combined_nodes();
    elect();
    EXPECT_TRUE(find_lost_majority(view).empty());
    EXPECT_EQ(
        std::ranges::count(judge(view, {}).findings, "CONTROLLER_WITHOUT_VOTE", &Finding::code), 2);
    view.nodes[2].ready = true;
    EXPECT_EQ(vote_to_restore(view), &view.nodes[2]);
}

TEST_F(RecoveryPlan, ACombinedNodeIsLostWithAnEarlierDiskButNotWithALaterOne) {
    survey[2].is_broker = true;
    survey[2].log = log("other", 5, 80);
    EXPECT_THAT(plan_recovery(survey)->also_lost, ElementsAre("controller-102"));
    survey[2].log->voters[101] = "other";
    EXPECT_THAT(plan_recovery(survey)->also_lost, ElementsAre("controller-101", "controller-102"));
    EXPECT_EQ(plan_recovery(survey)->recovery.leader, "controller-100");
}

TEST_F(RecoveryPlan, ACombinedNodeWithoutAVoteCannotBeRemoved) {
    add_combined_nodes();
    elect();
    document::Document document;
    document.kafka.replicas = 3;
    document.zookeeper.replicas = 0;
    const auto goal = scale_goal({.replicas = 2}, document, view, {});
    ASSERT_FALSE(goal);
    EXPECT_THAT(goal.error().message, HasSubstr("has lost its vote"));
}

TEST_F(RecoveryPlan, ABlockedDiskMakesNoMajorityButMayHaveTheNewestLog) {
    survey[2].log = log("b", 5, 99);
    survey[2].log->is_blocked = true;
    EXPECT_EQ(plan_recovery(survey).value().recovery.source, "controller-101");
}

TEST_F(RecoveryPlan, DuringASplitABrokerLeadsAndOnlyDedicatedControllersRejoin) {
    add_combined_nodes();
    auto document = document::new_document("4.4.0");
    document.controllers.replicas = 3;
    document.controllers.split = document::kSplitRestarting;
    EXPECT_FALSE(is_controller_in(document, view.nodes[0]));
    document.controllers.split = document::kSplitVoting;
    EXPECT_TRUE(is_controller_in(document, view.nodes[0]));
    EXPECT_TRUE(check_recoverable(view, document));

    survey[0].is_controller = true;
    survey[1].log->end = {6, 99};
    survey.push_back({"kafka-1", 1, true, true, log("broker", 1, 1)});
    const auto goal = plan_recovery(survey).value();
    EXPECT_EQ(goal.recovery.source, "controller-100");
    EXPECT_THAT(recovered_voters(goal, view, document),
                ElementsAre("kafka-0", "controller-100", "controller-101", "controller-102"));
}

TEST_F(RecoveryPlan, TheJournalCountsUntilASurvivorIsHeard) {
    add_combined_nodes();
    const Staged staged{.goal = {.also_lost = {"kafka-1", "kafka-2"}},
                        .stages = {{.name = "rebuild", .state = StageState::done}}};
    EXPECT_FALSE(is_unconfirmed_recovery(staged, view));
    view.nodes[0].metadata_log_empty.reset();
    EXPECT_TRUE(is_unconfirmed_recovery(staged, view));
}

}  // namespace
}  // namespace ballast::coordinator
