#include <gmock/gmock.h>
#include <json/json.h>

#include "common/base/json.hpp"
#include "common/document/members.hpp"
#include "common/kafka/canary_topic_name.hpp"
#include "coordinator/operations/journal/incomplete.hpp"
#include "coordinator/operations/journal/operation_json.hpp"
#include "coordinator/plan/changes/migration.hpp"
#include "coordinator/reconcile/member_goals.hpp"
#include "coordinator/reconcile/member_stages.hpp"
#include "coordinator/reconcile/reconcile.hpp"
#include "tests/unit/plan/clusters.hpp"

namespace ballast::coordinator::test {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using namespace std::chrono_literals;

const std::vector<TopicOf> kOrders{{"orders", 1, {{{0, 1}, {0, 1}}}}};

// Four brokers and one ZooKeeper server, of which kafka-2 and kafka-3 hold no replica.
class ScaleStages : public ::testing::Test {
  protected:
    ScaleStages() {
        document.kafka.replicas = 4;
        document.zookeeper.replicas = 1;
        for (const auto& one : view.nodes) {
            instances.present.insert(one.name);
            instances.running.insert(one.name);
        }
    }

    Result<Goal> goal_for(int replicas, std::vector<std::string> named = {}) const {
        return scale_goal({.replicas = replicas, .leaving = std::move(named)}, document, view,
                          instances);
    }

    std::expected<OperationBook::Begun, Refusal> begin_scale(int replicas) {
        return begin_scale(goal_for(replicas).value());
    }

    std::expected<OperationBook::Begun, Refusal> begin_scale(const Goal& goal) {
        OperationRequest request;
        request.work.kind = OperationKind::scale;
        request.staged = plan_stages(OperationKind::scale, goal);
        auto begun = book.begin(request, view, {});
        if (begun) {
            id = begun->operation->id;
        }
        return begun;
    }

    const Operation& operation() const { return *book.find(id); }

    // The operation goes through its journal format before each step.
    std::optional<Action> step() {
        view.now += 1s;
        view.kafka.taken = view.now;
        for (auto& one : view.nodes) {
            one.heard = view.now;
        }
        auto& stored = *book.find_to_change(id);
        const auto reread = read_operation(to_json(to_json_value(stored)));
        EXPECT_EQ(reread.value(), stored);
        return reconcile(stored, memory, {view, document, instances, book, view.now, {}});
    }

    Result<ActionReport> carry_out(const Action& action) {
        if (action.name == kStartChild) {
            return fail(ErrorKind::refused, "no replica has to move", "NOTHING_TO_DO");
        }
        if (action.name == kSetMembers) {
            document = with_stage_members(document, *operation().staged);
            std::erase_if(view.nodes, [&](const NodeView& one) {
                return !has_node(document, one.role, one.id);
            });
        }
        for (const auto& name : action.nodes) {
            if (action.name == kStopNodes) {
                instances.running.erase(name);
                take_down(view, name);
            } else if (action.name == kEnsureNodes) {
                instances.running.insert(name);
            }
        }
        return ActionReport{};
    }

    // Returns the actions until the operation stops acting or enters that stage.
    std::vector<std::string_view> run_until(std::string_view stage = {}) {
        std::vector<std::string_view> actions;
        for (int steps = 0; steps < 2000 && acts(operation().state); ++steps) {
            if (operation().staged->current()->name == stage) {
                break;
            }
            if (const auto action = step()) {
                actions.push_back(action->name);
                note_outcome(memory, *action, carry_out(*action), view.now);
            }
        }
        return actions;
    }

    void start_child() {
        auto action = step();
        ASSERT_TRUE(action && action->child);
        action->child->work.kind = OperationKind::settings;  // any kind without stages will do
        action->child->work.options.nodes = {"kafka-0"};
        ASSERT_TRUE(book.begin(*action->child, view, {}));
    }

    // The two new controllers already vote.
    void grow_from_one_controller() {
        view = quorum_of(4, 3, kOrders, true);
        view.kafka.cluster_id = "cluster";
        document.zookeeper.replicas = 0;
        document.controllers.replicas = 3;
        Goal goal{.role = Role::controller, .replicas = 3};
        goal.replicas_before = 1;
        ASSERT_TRUE(begin_scale(goal));
        run_until("restart");
    }

    ClusterView view = cluster_of(4, 1, kOrders);
    document::Document document;
    Instances instances;
    OperationBook book;
    StageMemory memory;
    std::string id;
};

TEST_F(ScaleStages, ADecommissionDrainsAndStopsBeforeItChangesTheMembers) {
    ASSERT_TRUE(begin_scale(3));
    EXPECT_THAT(run_until(), ElementsAre(kStartChild, kFindHeldReplicas, kStopNodes, kSetMembers,
                                         kRemoveNodes, kOfferConfiguration));
    EXPECT_EQ(operation().state, OperationState::done);
    EXPECT_EQ(document.kafka.replicas, 3);
}

TEST_F(ScaleStages, AScaleInBelowAConfiguredReplicationFactorIsRefusedAtOnce) {
    for (const auto* key : {"default.replication.factor", "offsets.topic.replication.factor",
                            "transaction.state.log.replication.factor"}) {
        document.kafka.config = {{key, "4"}};
        const auto goal = goal_for(3);
        ASSERT_FALSE(goal) << key;
        EXPECT_EQ(goal.error().kind, ErrorKind::refused);
        EXPECT_THAT(goal.error().message, HasSubstr(key));
    }
}

TEST_F(ScaleStages, ANewBrokerKeepsTheIdThatWasChosenForItsRack) {
    const auto goal =
        scale_goal({.replicas = 5, .joining = {"kafka-6"}}, document, view, instances).value();
    EXPECT_THAT(goal.joining, ElementsAre("kafka-6"));
    const auto grown = with_goal(document, goal);
    EXPECT_THAT(ids_of(grown, Role::kafka), ElementsAre(0, 1, 2, 3, 6));
    EXPECT_EQ(to_yaml(with_goal(grown, goal)), to_yaml(grown)) << "the step may be repeated";
}

TEST_F(ScaleStages, AnOperationHaltsIfTheNodesCannotBeObservedUntilItsDeadline) {
    ASSERT_TRUE(begin_scale(3));
    auto& stored = *book.find_to_change(id);
    const Error error{ErrorKind::invalid, "cluster.yaml is invalid", ""};
    note_unobservable(stored, memory, error, book, view.now, {});
    EXPECT_TRUE(acts(stored.state));
    note_unobservable(stored, memory, error, book, view.now + stored.progress_deadline, {});
    EXPECT_EQ(stored.state, OperationState::halted);
}

TEST_F(ScaleStages, AReplicaThatArrivesAfterTheStopSendsTheBrokerBackToDraining) {
    ASSERT_TRUE(begin_scale(3));
    run_until("remove");
    view.kafka.partitions = cluster_of(4, 1, {{"late", 1, {{{3}, {}}}}}).kafka.partitions;
    EXPECT_FALSE(step());
    EXPECT_EQ(operation().staged->current()->name, "drain");
    EXPECT_EQ(step().value().name, kEnsureNodes);

    run_until();
    EXPECT_EQ(operation().state, OperationState::cancelled);
    EXPECT_EQ(operation().code, "TOO_MANY_ATTEMPTS");
    EXPECT_EQ(document.kafka.replicas, 4);
    EXPECT_TRUE(instances.running.contains("kafka-3"));
}

TEST_F(ScaleStages, ABrokerThatWasStartedMeanwhileIsStoppedAgainBeforeItsRemoval) {
    ASSERT_TRUE(begin_scale(3));
    run_until("remove");
    instances.running.insert("kafka-3");
    memory = {};
    EXPECT_EQ(run_until().front(), kStopNodes);
    EXPECT_EQ(operation().state, OperationState::done);
}

TEST_F(ScaleStages, CancellingAPausedDecommissionStartsItsBrokersAgain) {
    ASSERT_TRUE(begin_scale(3));
    run_until("verify");
    ASSERT_TRUE(book.steer(id, OperationEvent::pause, "alice", {}));
    run_until();
    ASSERT_EQ(operation().state, OperationState::paused);
    ASSERT_TRUE(book.steer(id, OperationEvent::cancel, "alice", {}));
    EXPECT_THAT(run_until(), ElementsAre(kEnsureNodes));
    EXPECT_EQ(operation().state, OperationState::cancelled);
    EXPECT_THAT(operation().message, HasSubstr("by alice; no node was removed"));
}

TEST_F(ScaleStages, ACancelWaitsForAShutdownBeforeItStartsTheBrokerAgain) {
    ASSERT_TRUE(begin_scale(3));
    run_until("stop");
    ASSERT_EQ(step().value().name, kStopNodes);
    ASSERT_TRUE(book.steer(id, OperationEvent::cancel, "alice", {}));
    EXPECT_THAT(run_until(), ElementsAre(kStopNodes, kEnsureNodes));
    EXPECT_TRUE(instances.running.contains("kafka-3"));
}

TEST_F(ScaleStages, AScaleInFirstGivesAVoteToTheControllersThatStay) {
    view = quorum_of(4, 5, kOrders, true);
    view.kafka.quorum.voters.resize(1);
    document.zookeeper.replicas = 0;
    document.controllers.replicas = 5;
    ASSERT_TRUE(begin_scale(
        scale_goal({.role = Role::controller, .replicas = 3}, document, view, instances).value()));
    const auto child = step().value().child.value();
    EXPECT_EQ(child.work.kind, OperationKind::add_votes);
    EXPECT_THAT(child.work.options.nodes, ElementsAre("controller-101", "controller-102"));
}

TEST_F(ScaleStages, BrokersThatKnowOneControllerRestartOnceTheirAgentsKnowAll) {
    grow_from_one_controller();
    auto& broker = *std::ranges::find(view.nodes, "kafka-1", &NodeView::name);
    broker.controllers = "127.0.0.100";
    EXPECT_FALSE(step());
    broker.controllers = quorum_in(view).controller_addresses();
    const auto find = step().value();
    ASSERT_EQ(find.name, kFindDependentBrokers);
    note_outcome(memory, find, ActionReport{.items = {"kafka-1"}}, view.now);
    EXPECT_THAT(step().value().child.value().work.options.nodes, ElementsAre("kafka-1"));
}

TEST_F(ScaleStages, AControllerScaleOutIsIncompleteIfTheRestartIsRefused) {
    grow_from_one_controller();
    note_outcome(memory, step().value(), ActionReport{.items = {"kafka-1"}}, view.now);
    for (int steps = 0; steps < 100 && acts(operation().state); ++steps) {
        if (const auto action = step()) {
            note_outcome(memory, *action, fail(ErrorKind::refused, "orders-0 has one replica"),
                         view.now);
        }
    }
    EXPECT_EQ(operation().state, OperationState::done);
    EXPECT_EQ(operation().code, "INCOMPLETE");
    EXPECT_THAT(operation().message, HasSubstr("ballast roll"));
    EXPECT_THAT(to_json(to_json_value(operation())),
                ::testing::ContainsRegex("ballast roll.*orders-0 has one replica"));
}

TEST_F(ScaleStages, AScaleOutIsIncompleteIfItsRebalanceIs) {
    ASSERT_TRUE(begin_scale(Goal{.replicas = 4, .replicas_before = 3, .joining = {"kafka-3"}}));
    run_until("rebalance");
    start_child();
    ASSERT_NE(book.worker(), nullptr);
    complete_except(*book.find_to_change(book.worker()->id), {}, "skipped 2 partitions");
    run_until();
    EXPECT_EQ(operation().code, kIncomplete);
    EXPECT_THAT(operation().message, HasSubstr("skipped 2 partitions"));
}

TEST_F(ScaleStages, AScaleInIsIncompleteIfAControllerStaysRegistered) {
    view = quorum_of(4, 5, kOrders, true);
    view.kafka.quorum.voters.resize(3);
    document.zookeeper.replicas = 0;
    document.controllers.replicas = 5;
    ASSERT_TRUE(begin_scale(
        scale_goal({.role = Role::controller, .replicas = 3}, document, view, instances).value()));
    for (auto& stage : book.find_to_change(id)->staged->stages) {
        stage.state = stage.name == "unregister" ? stage.state : StageState::done;
    }
    for (int steps = 0; steps < 10 && acts(operation().state); ++steps) {
        if (const auto action = step()) {
            note_outcome(memory, *action, ActionReport{.items = {"it is still registered"}},
                         view.now);
        }
    }
    EXPECT_EQ(operation().code, kIncomplete);
    EXPECT_THAT(operation().message, HasSubstr("it is still registered"));
}

TEST_F(ScaleStages, ANewBrokerThatNeverServesHaltsTheOperation) {
    ASSERT_TRUE(begin_scale(5));
    EXPECT_THAT(run_until(), ElementsAre(kSetMembers, kEnsureNodes));
    EXPECT_EQ(operation().state, OperationState::halted);
    EXPECT_THAT(operation().message, HasSubstr("do not serve yet: kafka-4"));
}

TEST_F(ScaleStages, APodThatIsPendingIsWaitedForWithoutADeadline) {
    instances.control = NodeControl::chart;
    ASSERT_TRUE(begin_scale(5));
    EXPECT_THAT(run_until(), ElementsAre(kSetMembers, kEnsureNodes));
    EXPECT_EQ(operation().state, OperationState::running);
}

TEST_F(ScaleStages, APodThatRunsButNeverServesHaltsTheOperation) {
    instances.control = NodeControl::chart;
    ASSERT_TRUE(begin_scale(5));
    view = cluster_of(5, 1, kOrders);
    std::ranges::find(view.nodes, "kafka-4", &NodeView::name)->state = "STARTING";
    run_until();
    EXPECT_EQ(operation().state, OperationState::halted);
    EXPECT_THAT(operation().message, HasSubstr("do not serve yet: kafka-4"));
}

TEST_F(ScaleStages, AScaleOutOfTheChartOutlastsAPassingRefusalOfItsRebalance) {
    instances.control = NodeControl::chart;
    ASSERT_TRUE(begin_scale(5));
    book.find_to_change(id)->by = kByChart;
    view = cluster_of(5, 1, kOrders);
    run_until("rebalance");
    for (int second = 0; second < 300; ++second) {
        if (const auto action = step()) {
            note_outcome(memory, *action, fail(ErrorKind::refused, "kafka-1 is down"), view.now);
        }
    }
    ASSERT_EQ(operation().state, OperationState::running);
    EXPECT_THAT(operation().staged->current()->message, HasSubstr("kafka-1 is down"));
    run_until();
    EXPECT_EQ(operation().state, OperationState::done);
}

TEST_F(ScaleStages, WithHostBundlesItWaitsWithoutADeadlineAndChangesNothing) {
    instances = {.control = NodeControl::bundles};
    ASSERT_TRUE(begin_scale(5));
    EXPECT_THAT(run_until(), ElementsAre());
    EXPECT_EQ(operation().state, OperationState::running);
    EXPECT_EQ(operation().staged->current()->code, "BUNDLES_NOT_INSTALLED");
}

TEST_F(ScaleStages, AnOperationAndItsChildAreSteeredTogether) {
    ASSERT_TRUE(begin_scale(3));
    ASSERT_NO_FATAL_FAILURE(start_child());
    auto& child = *book.worker();
    apply(child, OperationEvent::lost, {}, "kafka-0 did not come back");
    EXPECT_FALSE(step());
    EXPECT_EQ(operation().state, OperationState::halted);
    EXPECT_EQ(operation().message, "kafka-0 did not come back");

    ASSERT_TRUE(book.steer(id, OperationEvent::resume, "alice", {}));
    EXPECT_EQ(child.state, OperationState::running);
    ASSERT_TRUE(book.steer(child.id, OperationEvent::cancel, "alice", {}));
    EXPECT_EQ(operation().state, OperationState::cancelling);
    apply(child, OperationEvent::complete, {}, {});
    EXPECT_THAT(run_until(), ElementsAre());
    EXPECT_EQ(operation().state, OperationState::cancelled);
}

TEST_F(ScaleStages, NoOtherOperationStartsBetweenTwoStagesEvenWithSupersede) {
    ASSERT_TRUE(begin_scale(3));
    OperationRequest roll;
    roll.supersede = true;
    const auto refused = book.begin(roll, view, {});
    ASSERT_FALSE(refused);
    EXPECT_EQ(refused.error().operation, id);
    EXPECT_FALSE(begin_scale(5));
}

TEST_F(ScaleStages, OnlyAScaleOutStartsBesideARebalance) {
    book = OperationBook(
        {{.number = 1, .id = "rebalance-1", .work = {.kind = OperationKind::rebalance}}});
    EXPECT_FALSE(begin_scale(3));
    EXPECT_TRUE(begin_scale(5));
}

// The four brokers of the default pool make way for kafka-4 and kafka-5.
class PoolMove : public ScaleStages {
  protected:
    PoolMove() { instances.control = NodeControl::chart; }

    Result<Goal> move_to(int brokers) const {
        return scale_goal({.replicas = brokers, .pools = PoolChange{{}, {{"large", 4, brokers}}}},
                          document, view, instances);
    }

    // The coordinator starts again with each stage, and the replicas move during the drain.
    void move_until(std::string_view last) {
        ASSERT_TRUE(begin_scale(move_to(2).value()));
        view = cluster_of(6, 1, {{"orders", 1, {{{4, 5}, {4, 5}}}}});
        for (const auto* const stage : {"drain", "stop", "verify", "remove"}) {
            run_until(stage);
            memory = {};
            ASSERT_THAT(ids_of(document, Role::kafka), ElementsAre(0, 1, 2, 3, 4, 5)) << stage;
            if (stage == last) {
                return;
            }
        }
    }
};

TEST_F(PoolMove, KeepsTheOldBrokersUntilTheLastStage) {
    ASSERT_NO_FATAL_FAILURE(move_until("remove"));
    run_until();
    EXPECT_EQ(operation().state, OperationState::done);
    EXPECT_THAT(ids_of(document, Role::kafka), ElementsAre(4, 5));
    EXPECT_EQ(goal_for(3).error().code, "KEPT_BY_CHART");
}

TEST_F(PoolMove, ACancelKeepsBothPoolsRunningAndTheRequestCanBeRepeated) {
    ASSERT_NO_FATAL_FAILURE(move_until("verify"));
    ASSERT_TRUE(book.steer(id, OperationEvent::cancel, "alice", {}));
    run_until();
    EXPECT_EQ(operation().state, OperationState::cancelled);
    EXPECT_THAT(instances.running, ::testing::IsSupersetOf({"kafka-0", "kafka-3", "kafka-5"}));
    EXPECT_THAT(move_to(2).value().joining, ElementsAre());
    EXPECT_EQ(move_to(2).value().leaving.size(), 4);
}

TEST_F(PoolMove, OutlastsAnEvictionAlsoIfAPersonHasContinuedIt) {
    ASSERT_NO_FATAL_FAILURE(move_until("drain"));
    for (int second = 0; second < 300; ++second) {
        if (const auto action = step()) {
            note_outcome(memory, *action, fail(ErrorKind::refused, "kafka-4 is down"), view.now);
        }
    }
    EXPECT_EQ(operation().state, OperationState::running);
}

TEST_F(PoolMove, GetsMoreRoundsInALargeCluster) {
    ASSERT_NO_FATAL_FAILURE(move_until("drain"));
    TopicOf large{"large", 1, {}};
    large.partitions.resize(kMostMoves, {{0}, {0}});
    view = cluster_of(6, 1, {large});
    for (int second = 0; second < 300 && operation().state == OperationState::running; ++second) {
        if (const auto action = step()) {
            note_outcome(memory, *action,
                         action->child ? carry_out(*action) : ActionReport{.pending = "held"},
                         view.now);
        }
    }
    EXPECT_THAT(operation().message, HasSubstr("even after 8 attempts"));
}

TEST_F(PoolMove, IgnoresTheReplicasOfTheCanary) {
    view.kafka = cluster_of(4, 1, {{kafka::kCanaryTopic, 1, {{{0, 1, 2}, {0, 1, 2}}}}}).kafka;
    EXPECT_TRUE(move_to(2));
}

TEST_F(PoolMove, IsRefusedWithTooFewBrokersOrOutsideKubernetes) {
    EXPECT_THAT(move_to(1).error().message, HasSubstr("orders-0 has 2 replicas"));
    instances = {};
    EXPECT_THAT(move_to(2).error().message, HasSubstr("only to brokers in Kubernetes"));
}

TEST_F(ScaleStages, RefusesGoalsThatCannotBeReached) {
    EXPECT_EQ(goal_for(4).error().code, "NOTHING_TO_DO");
    EXPECT_THAT(goal_for(4).error().message, HasSubstr("no replicas on kafka-2, kafka-3"));
    EXPECT_THAT(goal_for(3, {"kafka-9"}).error().message, HasSubstr("no broker kafka-9"));
    EXPECT_THAT(goal_for(3, {"kafka-0", "kafka-1"}).error().message, HasSubstr("too many"));
    EXPECT_THAT(goal_for(3, {"kafka-1"})->leaving, ElementsAre("kafka-1"));

    view = quorum_of(4, 3, kOrders);
    document.zookeeper.replicas = 0;
    EXPECT_THAT(goal_for(2).error().message, HasSubstr("one of the 3 KRaft controllers"));
    view.kafka.quorum = {};
    EXPECT_EQ(goal_for(3).error().code, "NOT_KNOWN");
}

TEST_F(ScaleStages, ANewBrokerThatIsHeldHaltsItEvenIfTheClockHasJumpedBack) {
    ASSERT_TRUE(begin_scale(5));
    view.nodes.push_back({.name = "kafka-4", .id = 4, .state = "HELD", .code = "WRONG_JAVA"});
    view.nodes.back().since += 1h;
    const auto began = view.now;
    run_until();
    EXPECT_THAT(operation().message, HasSubstr("kafka-4 did not start: WRONG_JAVA"));
    EXPECT_LT(view.now - began, 1min);
}

}  // namespace
}  // namespace ballast::coordinator::test
