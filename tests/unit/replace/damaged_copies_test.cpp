// The stages that replace a damaged copy, while the cluster changes under them.
#include <gmock/gmock.h>

#include "coordinator/reconcile/reconcile.hpp"
#include "coordinator/reconcile/replace_stages.hpp"
#include "coordinator/reconcile/replica_stages.hpp"
#include "tests/unit/plan/clusters.hpp"

namespace ballast::coordinator {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

class DamagedCopy : public testing::Test {
  protected:
    ClusterView view;
    document::Document config;
    Instances instances;
    OperationBook book;
    std::map<std::string_view, ActionReport> reports{
        {kReadReplicas, {.items = {"kafka-2"}}},
        {kElectSoundReplica, {.pending = "no new leader yet"}},
        {kEndSetAside, {.items = {"/old", ""}}}};

    // The first in-sync replica leads.
    void set_isr(const std::vector<std::int32_t>& isr) {
        view = test::quorum_of(3, 3, {{"orders", 2, {{{0, 1, 2}, isr}}}});
    }
    void begin(OperationKind kind = OperationKind::replace_replica, std::string_view step = "") {
        Goal goal{.nodes = {"kafka-0"}};
        goal.partition = "orders-0";
        goal.step = step;
        OperationRequest request;
        request.work.kind = kind;
        request.staged = plan_stages(kind, goal);
        ASSERT_TRUE(book.begin(request, view, {}));
    }
    const Operation& operation() const { return book.all().front(); }

    // Runs a coordinator that has just started, and returns the actions that it took.
    std::set<std::string> drive() {
        StageMemory memory;
        std::set<std::string> taken;
        for (int step = 0; step < 20 && acts(operation().state); ++step) {
            const auto action = reconcile(*book.find_to_change(operation().id), memory,
                                          {view, config, instances, book, view.now, {}});
            if (action && action->child) {
                EXPECT_TRUE(book.begin(*action->child, view, {}));
                taken.emplace(to_string(action->child->work.kind));
            } else if (action) {
                taken.emplace(action->name);
                note_outcome(memory, *action, reports[action->name], view.now);
            }
        }
        return taken;
    }
    void restart_broker() {
        set_isr({2, 0, 1});
        begin();
        ASSERT_TRUE(drive().contains("restart"));
        book.worker()->state = OperationState::done;
        set_isr({2, 1});
    }
};

TEST_F(DamagedCopy, TheBrokerStopsOnlyAfterASoundCopyLeadsAndMayStopAllowsIt) {
    set_isr({0, 2});
    begin();
    EXPECT_THAT(drive(), testing::UnorderedElementsAre(kReadReplicas, kElectSoundReplica));
    EXPECT_THAT(operation().handover.reordered.at(0).to, ElementsAre(2, 0, 1));
    set_isr({2, 0});
    EXPECT_THAT(drive(), IsEmpty());
    set_isr({1, 0, 2});
    EXPECT_THAT(drive(), ElementsAre(kElectSoundReplica));
    set_isr({2, 0, 1});
    EXPECT_THAT(drive(),
                testing::UnorderedElementsAre(kCheckSetAside, kRequestSetAside, "restart"));
}

TEST_F(DamagedCopy, TheBrokerDoesNotStopIfItWouldKeepItsCopy) {
    set_isr({2, 0, 1});
    reports[kCheckSetAside].items = {"it would be eligible"};
    begin();
    EXPECT_THAT(drive(),
                testing::UnorderedElementsAre(kReadReplicas, kCheckSetAside, kEndSetAside));
    EXPECT_EQ(operation().code, kCopyNeeded);
}

TEST_F(DamagedCopy, WouldStayBelowTheMinimumIsrOrWithoutAQuorum) {
    Goal goal{.nodes = {"kafka-0"}};
    goal.partition = "orders-0";
    const auto why = [&](int voters, std::int16_t min_isr, std::size_t in_sync, bool has_eligible) {
        view = test::quorum_of(3, voters, {{"orders", min_isr, {{{0, 1, 2}, {0, 1, 2}}}}});
        return why_copy_would_stay(view, goal, find_replaced_replica(goal, view).value(), in_sync,
                                   has_eligible);
    };
    EXPECT_EQ(why(3, 2, 2, true), "");
    EXPECT_EQ(why(3, 3, 2, false), "");
    EXPECT_THAT(why(3, 5, 2, true),
                HasSubstr("Run `ballast topic alter orders --config min.insync.replicas=2`"));
    EXPECT_THAT(why(3, 2, 1, true), HasSubstr("Bring the other replicas back in sync"));
    EXPECT_THAT(why(1, 2, 2, false), HasSubstr("`ballast rebalance --leave kafka-0`"));
}

TEST_F(DamagedCopy, NothingChangesIfTheSoundCopyHasFallenOutOfSync) {
    set_isr({0, 1});
    begin();
    EXPECT_THAT(drive(), ElementsAre(kReadReplicas));
    EXPECT_EQ(operation().code, kNoSoundCopy);
}

TEST_F(DamagedCopy, IsReplacedOnlyOnceTheNewCopyIsInSync) {
    restart_broker();
    drive();
    EXPECT_EQ(operation().state, OperationState::running);
    set_isr({2, 1, 0});
    drive();
    EXPECT_EQ(operation().state, OperationState::done);
}

TEST_F(DamagedCopy, ThatTheAgentHasKeptFailsTheOperation) {
    restart_broker();
    reports[kEndSetAside].items = {"", "it is eligible"};
    drive();
    EXPECT_EQ(operation().code, "COPY_KEPT");
    EXPECT_THAT(operation().message, HasSubstr("it is eligible"));
}

TEST_F(DamagedCopy, ACancelWithdrawsTheRequest) {
    restart_broker();
    ASSERT_TRUE(book.steer(operation().id, OperationEvent::cancel, "operator", {}));
    EXPECT_THAT(drive(), ElementsAre(kEndSetAside));
    EXPECT_EQ(operation().state, OperationState::cancelled);
}

TEST_F(DamagedCopy, AMetadataLogStaysWhileItsNodeVotesOrNoLeaderIsKnown) {
    set_isr({1, 2});
    view.kafka.quorum.leader = 1;
    begin(OperationKind::replace_node, kReplaceMetadata);
    EXPECT_THAT(drive(), IsEmpty());
    auto& voters = view.kafka.quorum.voters;
    voters.erase(voters.begin());
    view.now += std::chrono::minutes{1};
    EXPECT_THAT(drive(), IsEmpty());
    view.now -= std::chrono::minutes{1};
    EXPECT_THAT(drive(), testing::Contains(kSetMetadataAside));
}

}  // namespace
}  // namespace ballast::coordinator
