// New agents under running JVMs, and restarts of named nodes: kinds whose first failure ends them.
#include "tests/unit/operations/roll_fixture.hpp"

namespace ballast::coordinator::test {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

const std::string kSha(64, 'a');

class Upgrade : public Roll {
  protected:
    void begin_upgrade(std::vector<std::string> nodes) {
        begin({.work = {.kind = OperationKind::agent_upgrade,
                        .options = {.nodes = std::move(nodes)},
                        .agent = {.binary = "/new/ballast-agent", .sha256 = kSha}},
               .progress_deadline = seconds{60}});
    }
    int upgraded() const {
        return static_cast<int>(std::ranges::count_if(
            cluster.nodes, [](const auto& node) { return node.second.agent_life > 1; }));
    }
    const Operation& last() const { return book.all().back(); }
};

TEST_F(Upgrade, GivesOneNodeAfterTheOtherANewAgentAndTouchesNoJvm) {
    begin_upgrade({"zookeeper-1", "kafka-0", "kafka-1"});
    EXPECT_EQ(last().id, "agent-upgrade-1");
    int most = 0;
    while (book.worker() != nullptr) {
        tick();
        most = std::max(most,
                        static_cast<int>(std::ranges::count_if(cluster.nodes, [](const auto& node) {
                            return node.second.agent_starts_in > 0;
                        })));
        for (const auto& order : step.orders) {
            EXPECT_FALSE(std::holds_alternative<CanaryOrder>(order))
                << "nobody stops, so nobody need feel it";
        }
    }
    EXPECT_EQ(last().state, OperationState::done);
    EXPECT_EQ(upgraded(), 3);
    EXPECT_EQ(most, 1);
    EXPECT_EQ(cluster.nodes.at("kafka-0").upgrades.size(), 1U) << "one order, however often sent";
    EXPECT_THAT(cluster.restarted, IsEmpty());
}

TEST_F(Upgrade, NeedsNoReplicaToSpare) {
    cluster.nodes.at("kafka-1").never_back = true;
    cluster.nodes.at("kafka-1").starts_in = 5;
    cluster.nodes.at("kafka-1").in_sync_in = 5;
    begin_upgrade({"kafka-0", "kafka-1"});
    EXPECT_TRUE(run());
    EXPECT_EQ(last().state, OperationState::done);
}

TEST_F(Upgrade, EndsAtTheFirstAgentThatGoesBackAndIsInNobodysWay) {
    cluster.nodes.at("kafka-1").agent_fails = true;
    begin_upgrade({"kafka-0", "kafka-1", "kafka-2"});
    ASSERT_TRUE(run());
    EXPECT_EQ(last().state, OperationState::cancelled);
    EXPECT_EQ(last().code, "NODE_FAILED");
    EXPECT_THAT(last().message, AllOf(HasSubstr("kafka-1"), HasSubstr("exit 7")));
    EXPECT_EQ(upgraded(), 1);
    EXPECT_EQ(cluster.nodes.at("kafka-2").upgrades.size(), 0U);
    begin_upgrade({"kafka-2"});
}

TEST_F(Upgrade, TellsAnAgentThatRejectsTheBinaryFromARollback) {
    cluster.nodes.at("kafka-0").rejects_binary = true;
    begin_upgrade({"kafka-0", "kafka-1"});
    ASSERT_TRUE(run());
    EXPECT_EQ(last().code, "NODE_REFUSED");
    EXPECT_EQ(upgraded(), 0);
}

// `ballast update` has just restarted the coordinator.
TEST_F(Upgrade, DoesNotWaitForTheOrdersOfAnEarlierCoordinator) {
    runtime.claims.quiet_from = cluster.now + seconds{1000};
    begin_upgrade({"kafka-0"});
    ASSERT_TRUE(run());
    EXPECT_EQ(upgraded(), 1);
}

TEST_F(Upgrade, EndsWhenAnAgentDoesNotComeBack) {
    cluster.nodes.at("kafka-0").agent_starts_in = 1000;
    begin_upgrade({"kafka-0", "kafka-1"});
    ASSERT_TRUE(run());
    EXPECT_EQ(last().code, "NODE_SILENT");
    EXPECT_EQ(upgraded(), 0);
}

// Its journal names the order, and the agent knows what became of it.
TEST_F(Upgrade, IsCarriedOnByTheNextCoordinator) {
    begin_upgrade({"kafka-0", "kafka-1"});
    while (cluster.nodes.at("kafka-0").upgrades.empty()) {
        tick();
    }
    book = OperationBook({last()});
    runtime = {};
    epoch = 8;
    ASSERT_TRUE(run());
    EXPECT_EQ(last().state, OperationState::done);
    EXPECT_EQ(cluster.nodes.at("kafka-0").upgrades.size(), 1U);
}

TEST_F(Upgrade, CanBePausedBetweenTwoNodes) {
    begin_upgrade({"kafka-0", "kafka-1"});
    while (find_turn("kafka-0") == Turn::waiting) {
        tick();
    }
    ASSERT_TRUE(book.steer("agent-upgrade-1", OperationEvent::pause, "alice", {}));
    for (int i = 0; i < 20; ++i) {
        tick();
    }
    EXPECT_EQ(last().state, OperationState::paused);
    EXPECT_EQ(upgraded(), 1);
    ASSERT_TRUE(book.steer("agent-upgrade-1", OperationEvent::resume, "alice", {}));
    ASSERT_TRUE(run());
    EXPECT_EQ(upgraded(), 2);
}

class NamedRestart : public Roll {
  protected:
    void begin_restart(std::vector<std::string> nodes) {
        begin({.work = {.kind = OperationKind::restart,
                        .options = {.nodes = std::move(nodes),
                                    .max_parallel = 1,
                                    .policy = {.allow_unavailable = true}}}});
    }
};

TEST_F(NamedRestart, TakesOneNodeAfterTheOtherTheControllerLast) {
    begin_restart({"kafka-0", "kafka-2"});
    ASSERT_TRUE(run());
    EXPECT_THAT(cluster.restarted, ElementsAre("kafka-2", "kafka-0"));
    EXPECT_EQ(cluster.most_down, 1U);
    EXPECT_EQ(book.all().back().id, "restart-1");
}

// A roll would be refused; here a person has named the nodes, and waits.
TEST_F(NamedRestart, BeginsBeforeTheClusterCanSpareTheNode) {
    cluster.nodes.at("kafka-1").in_sync_in = 20;
    cluster.nodes.at("kafka-0").leads = true;
    begin_restart({"kafka-0"});
    ASSERT_TRUE(run());
    EXPECT_THAT(cluster.restarted, ElementsAre("kafka-0"));
    EXPECT_EQ(book.all().back().state, OperationState::done);
}

TEST_F(NamedRestart, EndsAtOnceWhereANodeIsHeld) {
    auto& node = cluster.nodes.at("kafka-2");
    node.never_back = true;
    node.down_as = "HELD";
    begin_restart({"kafka-0", "kafka-2"});
    ASSERT_TRUE(run(60));
    EXPECT_EQ(book.all().back().code, "NODE_FAILED");
    EXPECT_THAT(book.all().back().message, HasSubstr("kafka-2 is HELD"));
    EXPECT_THAT(cluster.restarted, ElementsAre("kafka-2"));
}

}  // namespace
}  // namespace ballast::coordinator::test
