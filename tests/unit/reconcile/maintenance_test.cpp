#include <gmock/gmock.h>

#include "coordinator/plan/health/verdict.hpp"
#include "coordinator/reconcile/maintenance_stages.hpp"
#include "coordinator/reconcile/reconcile.hpp"
#include "tests/unit/plan/clusters.hpp"
#include "tests/unit/plan/sick_nodes.hpp"

namespace ballast::coordinator::test {
namespace {

using ::testing::HasSubstr;

class Maintenance : public ::testing::Test {
  protected:
    ClusterView view_ = cluster_of(3, 1, {{"orders", 2, {{{0, 1, 2}, {0, 1, 2}}}}});
    OperationBook book_;
    StageMemory memory_;
    std::set<std::string_view> actions_;

    bool begin(const char* step = "") {
        const Goal goal{.step = step, .nodes = {"kafka-0"}, .host = "a"};
        OperationRequest request;
        request.work.kind = OperationKind::maintenance;
        request.by = "host a";
        request.staged = plan_stages(OperationKind::maintenance, goal);
        return book_.begin(request, view_, {}).has_value();
    }

    Operation& operation() { return *book_.find_to_change(last_maintenance(book_, "a")->id); }

    // No action has an effect, and the drain is refused.
    MaintenanceStatus run(int seconds = 20) {
        for (; seconds > 0; --seconds) {
            view_.now += std::chrono::seconds{1};
            view_.kafka.taken = view_.zookeeper.front().heard = view_.now;
            for (auto& one : view_.nodes) {
                one.heard = view_.now;
            }
            if (const auto action =
                    reconcile(operation(), memory_, {view_, {}, {}, book_, view_.now, {}})) {
                actions_.insert(action->name);
                const Result<ActionReport> report =
                    ActionReport{.pending = action->name == kElectOwnLeaders ? "not yet" : ""};
                note_outcome(memory_, *action,
                             action->child ? fail(ErrorKind::refused, "cordoned") : report,
                             view_.now);
            }
        }
        return maintenance_status(operation());
    }

    void set_broker(const char* intent, const char* jvm) {
        node(view_, "kafka-0").intent = intent;
        node(view_, "kafka-0").incarnation = jvm;
    }
};

TEST_F(Maintenance, IsNotReadyWhileAJvmRunsAgain) {
    set_broker("stopped", "");
    ASSERT_TRUE(begin());
    ASSERT_EQ(run().state, "ready");
    ASSERT_TRUE(book_.steer(operation().id, OperationEvent::pause, "alice", {}));
    run();
    set_broker("running", "jvm");
    repeat_maintenance(operation(), {.by = "alice"}, {});
    ASSERT_TRUE(book_.steer(operation().id, OperationEvent::resume, "alice", {}));
    EXPECT_EQ(run(0).state, "stopping");
    EXPECT_EQ(run().state, "failed");
    set_broker("stopped", "jvm");
    EXPECT_EQ(run().state, "stopping");
    set_broker("stopped", "");
    EXPECT_EQ(run().state, "ready");
}

TEST_F(Maintenance, BelongsToTheAdministratorWhoRepeatsItsStart) {
    ASSERT_TRUE(begin());
    repeat_maintenance(operation(), {.by = "alice"}, {});
    EXPECT_EQ(operation().by, "alice");
}

TEST_F(Maintenance, AsksForAConsentThatHasBecomeNecessary) {
    ASSERT_TRUE(begin());
    view_ = cluster_of(3, 1, {{"single", 1, {{{0}, {0}}}}});
    EXPECT_THAT(run().message, HasSubstr("--allow-unavailable"));
    EXPECT_FALSE(actions_.contains(kStopForMaintenance));
    repeat_maintenance(operation(), {.by = "host a", .consent = {.unavailable = true}}, {});
    ASSERT_TRUE(book_.steer(operation().id, OperationEvent::resume, "host a", {}));
    const auto status = run();
    EXPECT_TRUE(actions_.contains(kStopForMaintenance)) << status.message;
}

TEST_F(Maintenance, ElectsTheLeadersWithoutADrainAndWarnsIfTheyStayAway) {
    view_ = cluster_of(3, 1, {{"orders", 2, {{{0, 1, 2}, {1, 2, 0}}}}});
    ASSERT_TRUE(begin(kMaintenanceEnds));
    EXPECT_EQ(run().state, "starting");
    EXPECT_TRUE(actions_.contains(kElectOwnLeaders));
    EXPECT_THAT(run(200).message,
                HasSubstr("has ended; warning: other brokers still lead 1 partition"));
}

TEST_F(Maintenance, HoldsTheClusterOnlyWhileTheBrokerCatchesUp) {
    const auto fall_behind = [&](std::size_t partitions) {
        TopicOf topic{"orders", 2, {}};
        topic.partitions.assign(partitions, {{1, 2, 0}, {1, 2}});
        view_.kafka.partitions = cluster_of(3, 1, {topic}).kafka.partitions;
    };
    ASSERT_TRUE(begin(kMaintenanceEnds));
    for (std::size_t partitions = 9; partitions > 1; --partitions) {
        fall_behind(partitions);
        EXPECT_THAT(run(50).message, HasSubstr("is catching up"));
        EXPECT_NE(book_.active(), nullptr);
    }
    EXPECT_THAT(run(2000).message, HasSubstr("still out of sync in 2 partitions (orders-0"));
    EXPECT_EQ(book_.active(), nullptr);
    memory_ = {};  // The coordinator restarts.
    run(1);
    EXPECT_EQ(book_.active(), nullptr);
    EXPECT_TRUE(other_host_in_the_way(view_, book_, "b")) << "it may only be slow";
    give_symptom(node(view_, "kafka-0"), {.code = agent_api::kReplicationFailed});
    EXPECT_FALSE(other_host_in_the_way(view_, book_, "b"));
    EXPECT_FALSE(maintenance_goal(view_, "b", {"kafka-1"}, {})) << "may-stop refuses";
    fall_behind(0);
    EXPECT_EQ(run().state, "ended");
}

TEST_F(Maintenance, NamesTheBrokerThatALeaderlessPartitionLacks) {
    view_ = cluster_of(3, 1, {{"pair", 1, {{{0, 2}, {}}}}});
    take_down(view_, "kafka-2");
    node(view_, "kafka-2").intent = "stopped";
    ASSERT_TRUE(begin(kMaintenanceEnds));
    EXPECT_THAT(run(30).message, HasSubstr("pair-0 has no leader, because kafka-2 is down; run "
                                           "`ballast node start kafka-2`"));
    const auto notice = maintenance_notices(book_, {}).at(0);
    EXPECT_TRUE(notice.degrades);
    EXPECT_THAT(notice.next_step, HasSubstr("ballast node start kafka-2"));
    EXPECT_THAT(cancel_consequence(*operation().staged), HasSubstr("keep running"));
}

TEST_F(Maintenance, LetsARepairRunButNoOtherHostWhileItsNodeCannotStart) {
    take_down(view_, "kafka-0");
    node(view_, "kafka-0").state = "HELD";
    ASSERT_TRUE(begin(kMaintenanceEnds));
    EXPECT_THAT(run(30).message, HasSubstr("kafka-0 is HELD"));
    EXPECT_EQ(book_.obstacle_to({.work = {.kind = OperationKind::apply}}), nullptr);
    EXPECT_THAT(other_host_in_the_way(view_, book_, "b").value_or(""), HasSubstr("host a"));
}

TEST_F(Maintenance, ABlockedStartUndoesItselfAndQueuesAgainOnlyAFewTimes) {
    view_ = cluster_of(3, 1, {{"orders", 2, {{{0, 1, 2}, {0, 1}}}}});
    take_down(view_, "kafka-2");
    for (const auto* const state : {"waiting", "waiting", "waiting", "failed"}) {
        ASSERT_TRUE(begin());
        EXPECT_EQ(run().state, "stopping");
        const auto status = run(40);
        EXPECT_EQ(status.state, state);
        EXPECT_THAT(status.message, HasSubstr("orders-0"));
        EXPECT_EQ(book_.active(), nullptr);
    }
    EXPECT_FALSE(actions_.contains(kStopForMaintenance));
}

TEST_F(Maintenance, SaysThatANodeWhichAPersonStoppedStaysSo) {
    set_broker("stopped", "");
    ASSERT_TRUE(begin(kMaintenanceEnds));
    EXPECT_THAT(run().message, HasSubstr("has ended; warning: kafka-0 stays stopped"));
}

TEST_F(Maintenance, HealthAdvisesItsEndInsteadOfAStart) {
    view_ = quorum_of(3, 3, {{"orders", 2, {{{0, 1, 2}, {1, 2}}}}});
    take_down(view_, "kafka-0");
    set_broker("stopped", "");
    ASSERT_TRUE(begin());
    view_.own.in_maintenance = nodes_in_maintenance(book_);
    for (const bool is_switched_off : {false, true}) {
        node(view_, "kafka-0").heard = is_switched_off ? std::nullopt : std::optional(view_.now);
        view_.kafka.quorum.voters[0].follows = false;
        auto findings = judge(view_).findings;
        std::erase_if(findings, [](const auto& one) { return one.severity != Severity::warning; });
        EXPECT_GE(findings.size(), 3U);
        for (const auto& finding : findings) {
            EXPECT_THAT(finding.next_step, HasSubstr("`ballast maintenance end a`"))
                << finding.code;
        }
    }
}

TEST_F(Maintenance, OnlyEndsBesideARebalanceAndNeverBesideARecovery) {
    book_ = OperationBook({{.number = 1, .work = {.kind = OperationKind::rebalance}}});
    EXPECT_FALSE(begin());
    EXPECT_TRUE(begin(kMaintenanceEnds));
    book_ = OperationBook({{.number = 1, .work = {.kind = OperationKind::recover_quorum}}});
    EXPECT_FALSE(begin(kMaintenanceEnds));
}

TEST_F(Maintenance, BecomesAWarningEvenIfTheClockHasJumpedBack) {
    ASSERT_TRUE(begin());
    EXPECT_FALSE(maintenance_notices(book_, operation().created).at(0).degrades);
    EXPECT_TRUE(
        maintenance_notices(book_, operation().created - std::chrono::days{1}).at(0).degrades);
}

}  // namespace
}  // namespace ballast::coordinator::test
