#include <gmock/gmock.h>

#include "coordinator/reconcile/maintenance_stages.hpp"
#include "coordinator/reconcile/reconcile.hpp"
#include "tests/unit/plan/clusters.hpp"

namespace ballast::coordinator::test {
namespace {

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
    EXPECT_THAT(run().message, ::testing::HasSubstr("--allow-unavailable"));
    EXPECT_FALSE(actions_.contains(kStopForMaintenance));
    repeat_maintenance(operation(), {.by = "host a", .allow_unavailable = true}, {});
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
                ::testing::HasSubstr("has ended; warning: other brokers still lead 1 partition"));
}

TEST_F(Maintenance, OnlyEndsBesideARebalanceAndNeverBesideARecovery) {
    book_ = OperationBook({{.number = 1, .work = {.kind = OperationKind::rebalance}}});
    EXPECT_FALSE(begin());
    EXPECT_TRUE(begin(kMaintenanceEnds));
    book_ = OperationBook({{.number = 1, .work = {.kind = OperationKind::recover_quorum}}});
    EXPECT_FALSE(begin(kMaintenanceEnds));
}

}  // namespace
}  // namespace ballast::coordinator::test
