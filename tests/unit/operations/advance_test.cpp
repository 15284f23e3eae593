#include "tests/unit/operations/roll_fixture.hpp"

namespace ballast::coordinator::test {
namespace {

using ::testing::AllOf;
using ::testing::Contains;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::Not;

TEST_F(Roll, RestartsEachNodeOnceServersFirstTheirLeaderAndTheControllerLast) {
    begin();
    ASSERT_TRUE(run());
    EXPECT_EQ(book.all().back().state, OperationState::done);
    EXPECT_THAT(cluster.restarted, ElementsAre("zookeeper-1", "zookeeper-2", "zookeeper-3",
                                               "kafka-1", "kafka-3", "kafka-2", "kafka-0"));
    EXPECT_EQ(cluster.most_down, 2U) << "brokers that share no partition go together";
}

TEST_F(Roll, StopsTheBrokersOfABatchOneAfterTheOtherTheControllerLast) {
    begin({.work = {.options = {.role = RollRole::kafka, .nodes = {"kafka-0", "kafka-3"}}}});
    while (cluster.restarted.empty()) {
        tick();
    }
    EXPECT_THAT(cluster.restarted, ElementsAre("kafka-3"));
    EXPECT_EQ(std::ranges::count(book.worker()->nodes, Turn::in_hand, &OperationNode::turn), 2);
    ASSERT_TRUE(run());
    EXPECT_THAT(cluster.restarted, ElementsAre("kafka-3", "kafka-0"));
    EXPECT_EQ(cluster.most_down, 2U) << "and does not wait until they are back";
}

TEST_F(Roll, StopsTheControllerLastAlsoWhenItHasMovedSinceThePlan) {
    begin({.work = {.options = {.role = RollRole::kafka, .nodes = {"kafka-0", "kafka-3"}}}});
    cluster.controller = 3;
    ASSERT_TRUE(run());
    EXPECT_THAT(cluster.restarted, ElementsAre("kafka-0", "kafka-3"));
}

TEST_F(Roll, LeavesOutANodeInHandThatAPersonStops) {
    begin({.work = {.options = {.role = RollRole::kafka, .nodes = {"kafka-0", "kafka-3"}}}});
    while (cluster.restarted.empty()) {
        tick();
    }
    cluster.nodes.at("kafka-0").stopped = true;
    ASSERT_TRUE(run());
    EXPECT_EQ(book.all().back().state, OperationState::done);
    EXPECT_THAT(cluster.restarted, ElementsAre("kafka-3"));
    EXPECT_THAT(book.all().back().nodes.back().note, HasSubstr("on purpose"));
}

TEST_F(Roll, TakesPartitionsThatCatchUpForProgressAlsoAfterACrash) {
    begin({.work = {.options = {.role = RollRole::kafka, .nodes = {"kafka-0"}}}});
    auto& node = cluster.nodes.at("kafka-0");
    while (cluster.restarted.empty() || node.starts_in > 0) {
        tick();
    }
    tick();
    ++node.life;  // it served, and has crashed
    node.starts_in = 5;
    node.in_sync_in = 2000;
    cluster.apart = 600;  // the second of its two partitions is in sync after 800 s
    run(1300);
    node.starts_in = 1;  // a probe that fails
    ASSERT_TRUE(run(3000));
    EXPECT_EQ(book.all().back().state, OperationState::done);
}

TEST_F(Roll, GoesOneByOneWhereThatIsAsked) {
    begin({.work = {.options = {.role = RollRole::kafka, .nodes = {}, .max_parallel = 1}}});
    ASSERT_TRUE(run());
    EXPECT_EQ(cluster.restarted.size(), 4U);
    EXPECT_EQ(cluster.most_down, 1U);
}

TEST_F(Roll, TellsEveryAgentWhoIsInChargeBeforeItStopsAnything) {
    begin();
    tick();
    EXPECT_EQ(orders_of<ClaimOrder>(step.orders).size(), 7U);
    EXPECT_THAT(cluster.restarted, IsEmpty());
    for (const auto& [name, node] : cluster.nodes) {
        EXPECT_EQ(node.epoch, 7U) << name;
    }
}

TEST_F(Roll, DoesNothingOnceAnotherCoordinatorIsInCharge) {
    begin();
    cluster.nodes.at("kafka-3").epoch = 8;
    tick();
    EXPECT_TRUE(step.fenced);
    EXPECT_THAT(step.orders, IsEmpty());
    EXPECT_EQ(step.waits.front().code, "FENCED");
}

TEST_F(Roll, WaitsForReplicasHoweverLongTheyTake) {
    begin({.work = {.options = {.role = RollRole::kafka, .nodes = {"kafka-0"}}}});
    while (cluster.restarted.empty()) {
        tick();
    }
    cluster.nodes.at("kafka-0").in_sync_in = 5000;
    for (int second = 0; second < 4000; ++second) {
        tick();
    }
    EXPECT_EQ(book.worker()->state, OperationState::running);
    EXPECT_EQ(step.waits.front().code, "CATCHING_UP");
    EXPECT_EQ(step.catching_up.count, 2U);
    EXPECT_TRUE(run(2000));
}

TEST_F(Roll, HaltsWhenANodeDoesNotComeBackAndTouchesNothingElse) {
    begin({.work = {.options = {.role = RollRole::kafka, .nodes = {}, .max_parallel = 1}}});
    cluster.nodes.at("kafka-1").never_back = true;
    for (int second = 0; second < 1000; ++second) {
        tick();
    }
    EXPECT_EQ(book.worker()->state, OperationState::halted);
    EXPECT_THAT(book.worker()->message, HasSubstr("kafka-1 did not come back"));
    EXPECT_THAT(cluster.restarted, ElementsAre("kafka-1"));

    // Somebody mends it and goes on.
    cluster.nodes.at("kafka-1").never_back = false;
    runtime = {};
    ASSERT_TRUE(book.steer("roll-1", OperationEvent::resume, "alice", {}));
    ASSERT_TRUE(run());
    EXPECT_EQ(book.all().back().state, OperationState::done);
    EXPECT_EQ(cluster.restarted.size(), 4U) << "the first one was not restarted again";
}

TEST_F(Roll, StopsNoOtherNodeOfABatchWhenOneHasFailed) {
    begin({.work = {.options = {.role = RollRole::kafka, .nodes = {"kafka-0", "kafka-3"}}}});
    auto& first = cluster.nodes.at("kafka-3");
    first.never_back = true;
    first.down_as = "HELD";
    for (int second = 0; second < 1000; ++second) {
        tick();
    }
    EXPECT_THAT(cluster.restarted, ElementsAre("kafka-3"));
    EXPECT_EQ(book.worker()->state, OperationState::halted);
    EXPECT_EQ(find_turn("kafka-0"), Turn::waiting);
    ASSERT_TRUE(book.steer("roll-1", OperationEvent::cancel, "alice", {}));
    EXPECT_EQ(find_turn("kafka-3"), Turn::waiting) << "nobody looks after it any more";
}

TEST_F(Roll, StopsNoOtherNodeOfABatchWhenItIsToPause) {
    begin({.work = {.options = {.role = RollRole::kafka, .nodes = {"kafka-0", "kafka-3"}}}});
    while (cluster.restarted.empty()) {
        tick();
    }
    ASSERT_TRUE(book.steer("roll-1", OperationEvent::pause, "alice", {}));
    for (int second = 0; second < 60; ++second) {
        tick();
    }
    EXPECT_EQ(book.worker()->state, OperationState::paused);
    EXPECT_THAT(cluster.restarted, ElementsAre("kafka-3"));
    ASSERT_TRUE(book.steer("roll-1", OperationEvent::resume, "alice", {}));
    ASSERT_TRUE(run());
    EXPECT_THAT(cluster.restarted, ElementsAre("kafka-3", "kafka-0"));
}

// The first order to kafka-0 is lost, and then it must not be stopped any more.
TEST_F(Roll, SendsNoOrderAgainOnceAnotherNodeOfTheBatchHasFailed) {
    begin({.work = {.options = {.role = RollRole::kafka, .nodes = {"kafka-0", "kafka-3"}}}});
    auto& deaf = cluster.nodes.at("kafka-0");
    auto& first = cluster.nodes.at("kafka-3");
    deaf.deaf = true;
    while (!runtime.restarts.nodes["kafka-0"].sent) {
        tick();
    }
    first.never_back = true;
    first.starts_in = 5;
    first.down_as = "HELD";
    tick();
    deaf.deaf = false;
    for (int second = 0; second < 60; ++second) {
        tick();
    }
    EXPECT_THAT(cluster.restarted, ElementsAre("kafka-3"));
    EXPECT_EQ(find_turn("kafka-0"), Turn::waiting);
}

TEST_F(Roll, StopsNothingWhileSomebodyHasJustGoneSilent) {
    begin();
    auto& silent = cluster.nodes.at("zookeeper-2");
    silent.silence = "no answer within 2 s";
    for (int second = 0; second < 30; ++second) {
        tick();
    }
    EXPECT_THAT(cluster.restarted, IsEmpty());
    EXPECT_EQ(step.waits.front().code, "NODE_SILENT");
    EXPECT_THAT(step.waits.front().message, HasSubstr("no answer within 2 s"));
    silent.silence.clear();
    EXPECT_TRUE(run());
}

TEST_F(Roll, WaitsWhenANodeFailsThatItHadRestarted) {
    begin({.work = {.options = {.role = RollRole::kafka, .nodes = {}, .max_parallel = 1}}});
    while (std::ranges::count(book.worker()->nodes, Turn::done, &OperationNode::turn) == 0) {
        tick();
    }
    auto& failed = cluster.nodes.at(cluster.restarted.front());
    failed.starts_in = 200;
    failed.down_as = "BACKOFF";
    for (int second = 0; second < 100; ++second) {
        tick();
    }
    EXPECT_EQ(cluster.restarted.size(), 1U) << "the others share no partition with it";
    EXPECT_EQ(step.waits.front().code, "RESTARTED_NODE_DOWN");
    ASSERT_TRUE(run());
    EXPECT_EQ(cluster.restarted.size(), 4U);
}

TEST_F(Roll, HaltsAtOnceForACrashLoopDuringOrAfterTheNodesTurn) {
    begin({.work = {.options = {.role = RollRole::kafka, .nodes = {}, .max_parallel = 1}}});
    for (const auto turn : {Turn::in_hand, Turn::done}) {
        while (cluster.restarted.empty() || find_turn(cluster.restarted.front()) != turn) {
            tick();
        }
        auto& failed = cluster.nodes.at(cluster.restarted.front());
        failed.starts_in = 5;
        failed.down_as = "HELD";
        failed.down_code = "CRASH_LOOP";
        tick();
        tick();
        ASSERT_EQ(book.worker()->state, OperationState::halted);
        EXPECT_THAT(book.worker()->message, HasSubstr("CRASH_LOOP"));
        failed.starts_in = 1;
        tick();
        ASSERT_TRUE(book.steer("roll-1", OperationEvent::resume, "alice", {}));
    }
    EXPECT_TRUE(run());
}

TEST_F(Roll, HaltsWhenANodeStartsAndFailsAgainAndAgain) {
    begin({.work = {.options = {.role = RollRole::kafka, .nodes = {"kafka-1"}}}});
    auto& node = cluster.nodes.at("kafka-1");
    node.never_back = true;
    for (int second = 0; second < 1200; ++second) {
        tick();
        if (second % 100 == 99) {
            ++node.life;
            node.down_as = node.down_as == "STARTING" ? "BACKOFF" : "STARTING";
        }
    }
    EXPECT_EQ(book.worker()->state, OperationState::halted);
}

TEST_F(Roll, TellsWhyAnAgentDoesNotTakeItForTheOneInCharge) {
    begin();
    note_answer(runtime, ClaimOrder{.node = "kafka-1"},
                fail(ErrorKind::internal, "the disk is full", "NOT_KEPT"));
    tick();
    EXPECT_THAT(step.waits, ::testing::Contains(::testing::Field(
                                &Blocker::message, HasSubstr("refuses: the disk is full"))));
}

TEST_F(Roll, KnowsHowMuchIsLeftAlsoWhileOnlyServersHaveTheirTurn) {
    begin();
    while (cluster.restarted.size() < 4) {
        tick();
    }
    EXPECT_GE(book.worker()->expected_left, seconds{40}) << "two batches of brokers";
}

TEST_F(Roll, GivesANodeThatRefusesAnotherTurnOnceTheOrderHasRunOut) {
    begin({.work = {.options = {.role = RollRole::kafka, .nodes = {"kafka-0"}}}});
    cluster.nodes.at("kafka-0").refuses = "the node is on hold by bob";
    for (int second = 0; second < 5; ++second) {
        tick();
    }
    EXPECT_EQ(step.waits.front().code, "REFUSED");
    EXPECT_THAT(step.waits.front().message, HasSubstr("on hold by bob"));
    cluster.nodes.at("kafka-0").refuses.clear();
    tick();
    EXPECT_THAT(cluster.restarted, IsEmpty()) << "the refused order may still be under way";
    ASSERT_TRUE(run());
    EXPECT_THAT(cluster.restarted, ElementsAre("kafka-0"));
    EXPECT_EQ(book.all().back().nodes.front().tries, 2U);
}

TEST_F(Roll, HaltsWhenAnAgentObeysNoOrderForWhatOnlyAPersonCanMend) {
    begin({.work = {.options = {.role = RollRole::kafka, .nodes = {"kafka-0"}}}});
    auto& node = cluster.nodes.at("kafka-0");
    node.refuses = "the clocks of the two machines differ";
    node.refusal_code = "CLOCKS_DIFFER";
    for (int second = 0; second < 880; ++second) {
        tick();
    }
    EXPECT_EQ(book.worker()->state, OperationState::running) << "it may pass";
    for (int second = 0; second < 60; ++second) {
        tick();
    }
    EXPECT_EQ(book.worker()->state, OperationState::halted);
    EXPECT_THAT(book.worker()->message, HasSubstr("clocks"));
    node.refuses.clear();
    ASSERT_TRUE(book.steer("roll-1", OperationEvent::resume, "alice", {}));
    ASSERT_TRUE(run());
    EXPECT_EQ(book.all().back().state, OperationState::done);
}

// The agent looked closer than its last report could tell.
TEST_F(Roll, HaltsAtOnceWhenAnAgentRefusesForItsNodeCouldNotStartAgain) {
    begin({.work = {.options = {.role = RollRole::kafka, .nodes = {}, .max_parallel = 1}}});
    auto& node = cluster.nodes.at("kafka-1");
    node.refuses = "DISK_NEARLY_FULL: 3 MiB are free";
    node.refusal_code = "CANNOT_START_AGAIN";
    for (int second = 0; second < 40; ++second) {
        tick();
    }
    EXPECT_EQ(book.worker()->state, OperationState::halted);
    EXPECT_THAT(book.worker()->message, HasSubstr("kafka-1 was not restarted: DISK_NEARLY_FULL"));
    EXPECT_EQ(std::ranges::find(book.worker()->nodes, "kafka-1", &OperationNode::name)->tries, 1U);
    EXPECT_THAT(cluster.restarted, IsEmpty());

    node.refuses.clear();
    ASSERT_TRUE(book.steer("roll-1", OperationEvent::resume, "alice", {}));
    ASSERT_TRUE(run());
    EXPECT_EQ(cluster.restarted.size(), 4U);
}

TEST_F(Roll, NeverStopsANodeThatCouldNotStartAgainAndHaltsWhenOnlySuchAreLeft) {
    begin({.work = {.options = {.role = RollRole::kafka, .policy = {.allow_unavailable = true}}}});
    auto& node = cluster.nodes.at("kafka-1");
    node.next_start_held = "DISK_NEARLY_FULL: 3 MiB are free";
    for (int second = 0; second < 250; ++second) {
        tick();
    }
    EXPECT_EQ(book.worker()->state, OperationState::halted);
    EXPECT_THAT(book.worker()->message, AllOf(HasSubstr("kafka-1"), HasSubstr("3 MiB are free")));
    EXPECT_EQ(cluster.restarted.size(), 3U);
    EXPECT_THAT(cluster.restarted, Not(Contains("kafka-1")));

    node.next_start_held.clear();
    ASSERT_TRUE(book.steer("roll-1", OperationEvent::resume, "alice", {}));
    ASSERT_TRUE(run());
    EXPECT_THAT(cluster.restarted, Contains("kafka-1"));
}

TEST_F(Roll, IsNotHaltedByAStartThatWouldBeHeldForAMoment) {
    begin({.work = {.options = {.role = RollRole::kafka, .nodes = {"kafka-1"}}}});
    auto& node = cluster.nodes.at("kafka-1");
    for (int second = 0; second < 100; ++second) {
        node.next_start_held = second % 10 == 0 ? "" : "ZOOKEEPER_UNREACHABLE: nobody answers";
        node.deaf = true;
        tick();
        EXPECT_EQ(book.worker()->state, OperationState::running) << second;
    }
}

TEST_F(Roll, GoesOnOnlyWhenTheRestartedBrokerKnowsTheTopics) {
    begin({.work = {.options = {.role = RollRole::kafka, .nodes = {}, .max_parallel = 1}}});
    while (cluster.restarted.empty()) {
        tick();
    }
    auto& first = cluster.nodes.at(cluster.restarted.front());
    first.topics_known = false;
    for (int second = 0; second < 600; ++second) {
        tick();
    }
    EXPECT_EQ(book.worker()->state, OperationState::running);
    EXPECT_EQ(cluster.restarted.size(), 1U);
    ASSERT_FALSE(step.waits.empty());
    EXPECT_EQ(step.waits.front().code, "TOPICS_NOT_KNOWN");
    EXPECT_EQ(step.waits.front().message,
              cluster.restarted.front() + " has not loaded the topic metadata yet");
    first.topics_known = true;
    ASSERT_TRUE(run());
    EXPECT_EQ(cluster.restarted.size(), 4U);
}

TEST_F(Roll, HaltsAtItsDeadlineAndNamesTheBrokerThatNeverLearnsTheTopics) {
    begin({.work = {.options = {.role = RollRole::kafka, .nodes = {}, .max_parallel = 1}}});
    while (cluster.restarted.empty()) {
        tick();
    }
    cluster.nodes.at(cluster.restarted.front()).topics_known = false;
    for (int second = 0; second < 950; ++second) {
        tick();
    }
    EXPECT_EQ(book.worker()->state, OperationState::halted);
    EXPECT_THAT(book.worker()->message, AllOf(HasSubstr(cluster.restarted.front()),
                                              HasSubstr("has not loaded the topic metadata")));
    EXPECT_EQ(cluster.restarted.size(), 1U);
}

TEST_F(Roll, WaitsForTheIndexOfTieredStorageAndHaltsIfItNeverLoads) {
    begin({.work = {.options = {.role = RollRole::kafka, .nodes = {}, .max_parallel = 1}}});
    while (cluster.restarted.empty()) {
        tick();
    }
    const auto state_after = [&](const char* severity) {
        cluster.nodes.at(cluster.restarted.front()).symptoms =
            std::make_shared<agent_api::Symptoms>(agent_api::Symptoms{
                .found = {{.code = agent_api::kRemoteIndexLoading, .severity = severity}}});
        for (int second = 0; second < 950; ++second) {
            tick();
        }
        return book.worker()->state;
    };
    EXPECT_EQ(state_after("info"), OperationState::running);
    EXPECT_EQ(state_after("warning"), OperationState::halted);
    EXPECT_THAT(book.worker()->message, HasSubstr("index of tiered storage"));
    EXPECT_EQ(cluster.restarted.size(), 1U);
}

TEST_F(Roll, PausesAndCancelsWithoutLeavingANodeDown) {
    begin({.work = {.options = {.role = RollRole::kafka, .nodes = {}, .max_parallel = 1}}});
    while (cluster.restarted.empty()) {
        tick();
    }
    ASSERT_TRUE(book.steer("roll-1", OperationEvent::pause, "alice", {}));
    EXPECT_EQ(book.worker()->state, OperationState::pausing);
    for (int second = 0; second < 60; ++second) {
        tick();
    }
    EXPECT_EQ(book.worker()->state, OperationState::paused);
    EXPECT_EQ(cluster.restarted.size(), 1U);
    EXPECT_EQ(cluster.nodes.at(cluster.restarted.front()).in_sync_in, 0);
    ASSERT_TRUE(book.steer("roll-1", OperationEvent::cancel, "alice", {}));
    EXPECT_EQ(book.worker(), nullptr);
    EXPECT_EQ(book.all().back().state, OperationState::cancelled);
}

TEST_F(Roll, WaitsAndGoesOnByItselfWhenItBecomesUnsafeOnTheWay) {
    begin({.work = {.options = {.role = RollRole::kafka, .nodes = {}, .max_parallel = 1}}});
    while (cluster.restarted.empty()) {
        tick();
    }
    // A crash in the other pair, whose second broker is then the last one in sync.
    const bool first_pair = cluster.restarted.front() < "kafka-2";
    auto& crashed = cluster.nodes.at(first_pair ? "kafka-3" : "kafka-1");
    crashed.in_sync_in = crashed.starts_in = 40;
    for (int second = 0; second < 20; ++second) {
        tick();
    }
    EXPECT_EQ(std::ranges::count(cluster.restarted, first_pair ? "kafka-2" : "kafka-0"), 0);
    ASSERT_TRUE(run());
    EXPECT_EQ(cluster.restarted.size(), 4U);
}

TEST_F(Roll, IsCancelledWithoutABrokerInSync) {
    begin({.work = {.options = {.role = RollRole::kafka, .nodes = {"kafka-0", "kafka-1"}}}});
    while (cluster.restarted.empty()) {
        tick();
    }
    cluster.nodes.at(cluster.restarted.front()).in_sync_in = 100'000;
    for (int second = 0; second < 30; ++second) {
        tick();
    }
    ASSERT_NE(book.worker(), nullptr);
    ASSERT_TRUE(apply(*book.worker(), OperationEvent::cancel, {}, {}));
    ASSERT_TRUE(run());
    EXPECT_EQ(book.all().back().state, OperationState::cancelled);
    EXPECT_EQ(cluster.restarted.size(), 1U);
}

// Whoever comes next knows only the journal.
TEST_F(Roll, IsCarriedOnByTheNextCoordinatorAfterAnyStep) {
    for (int killed_after = 0; killed_after < 120; ++killed_after) {
        cluster = SmallCluster{4, 3, kTwoPairs};
        book = OperationBook{};
        runtime = {};
        epoch = 7;
        begin();
        for (int second = 0; second < killed_after && book.worker() != nullptr; ++second) {
            tick();
        }
        if (book.worker() == nullptr) {
            break;
        }
        book = OperationBook({book.all().begin(), book.all().end()});
        runtime = {.claims = {.quiet_from = cluster.now + kOrderObeyed}};
        ++epoch;
        ASSERT_TRUE(run()) << killed_after;
        ASSERT_EQ(cluster.restarted.size(), 7U) << killed_after;
        ASSERT_LE(cluster.most_down, 2U) << killed_after;
    }
}

}  // namespace
}  // namespace ballast::coordinator::test
