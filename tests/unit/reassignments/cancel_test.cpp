// Every cancel ends and says what remains, and an operation without progress is reported.
#include <gmock/gmock.h>

#include "coordinator/operations/moves/replica_failures.hpp"
#include "coordinator/operations/stalls.hpp"
#include "coordinator/plan/health/verdict.hpp"
#include "tests/unit/operations/moving_cluster.hpp"

namespace ballast::coordinator::test::moving {
namespace {

using ::testing::AllOf;
using ::testing::Contains;
using ::testing::Each;
using ::testing::HasSubstr;
using ::testing::Not;

constexpr int kNever = 1'000'000;
constexpr int kBound = 100;  // seconds

class RebalanceCancel : public MovingReplicas {
  protected:
    void ticks(int count) {
        for (; count > 0; --count) {
            tick();
        }
    }
    // The first 20 partitions have moved, and the next 20 never will.
    void get_stuck() {
        begin();
        while (!cluster.partitions[0].isr.contains(3)) {
            tick();
        }
        cluster.copy_takes = kNever;
        ticks(3);
        cluster.copy_takes = 3;
        ASSERT_TRUE(cluster.partitions[20].is_running());
    }
    void cancel() { ASSERT_TRUE(book.steer("rebalance-1", OperationEvent::cancel, "a test", {})); }
    const Operation& last() const { return book.all().back(); }
    std::ptrdiff_t running() const {
        return std::ranges::count_if(cluster.partitions, &MovingCluster::Partition::is_running);
    }
    std::string stall() {
        const auto health = judge(cluster.view(), operation_health(book.worker(), step));
        const auto found = std::ranges::find(health.findings, "OPERATION_STALLED", &Finding::code);
        EXPECT_TRUE(found == health.findings.end() || health.verdict != Verdict::ok);
        return found == health.findings.end() ? "" : found->message;
    }
};

TEST_F(RebalanceCancel, RestoresTheAssignmentWithEitherQuorum) {
    for (const auto quorum : {sim::Quorum::kraft, sim::Quorum::zookeeper}) {
        cluster = {.quorum = quorum};
        book = OperationBook();
        runtime = {};
        get_stuck();
        cancel();
        ASSERT_TRUE(run(30));
        EXPECT_EQ(last().code, "");
        EXPECT_THAT(cluster.replicas(), Each(kBefore));
        EXPECT_FALSE(cluster.moved_without_limit);
        expect_no_limit();
    }
}

TEST_F(RebalanceCancel, UndoesWhatAnEarlierVersionLeftStuck) {
    get_stuck();
    cancel();
    book.worker()->moves.back = true;
    cluster.partitions[20].cancel(cluster.quorum);
    cluster.partitions[20].submit(cluster.quorum, kAfter);
    cluster.partitions[20].submit(cluster.quorum, kBefore);
    ASSERT_EQ(cluster.partitions[20].adding, cluster.partitions[20].removing);
    crash();
    ASSERT_TRUE(run(30));
    EXPECT_THAT(cluster.replicas(), Each(kBefore));
}

TEST_F(RebalanceCancel, MovesBackRightAfterAResume) {
    begin();
    ticks(3);
    ASSERT_TRUE(book.steer("rebalance-1", OperationEvent::pause, "a test", {}));
    ticks(10);
    ASSERT_EQ(last().state, OperationState::paused);
    ASSERT_THAT(cluster.replicas(), Contains(kAfter));
    ASSERT_TRUE(book.steer("rebalance-1", OperationEvent::resume, "a test", {}));
    cancel();
    ASSERT_TRUE(run(30));
    EXPECT_THAT(cluster.replicas(), Each(kBefore));
}

TEST_F(RebalanceCancel, LeavesTheReassignmentsOfOthersRunning) {
    get_stuck();
    auto& theirs = cluster.partitions[50];
    theirs.submit(cluster.quorum, {3, 1, 2});
    theirs.left = kNever;
    cancel();
    ASSERT_TRUE(run(30));
    EXPECT_TRUE(theirs.is_running());
    EXPECT_EQ(running(), 1);
}

TEST_F(RebalanceCancel, EndsWhicheverBrokerIsDeadAndAfterARestart) {
    for (int id = 0; id < 4; ++id) {
        SCOPED_TRACE(id);
        cluster = {};
        book = OperationBook();
        runtime = {};
        get_stuck();
        cluster.down = fmt::format("kafka-{}", id);
        cancel();
        tick();
        crash();
        // With ZooKeeper only the controller, kafka-0, takes reassignments.
        ASSERT_TRUE(run(kBound));
        EXPECT_EQ(last().state, OperationState::cancelled);
        EXPECT_EQ(last().code == kCancelIncomplete, id == 0 || id == 2) << last().message;
        EXPECT_EQ(running() > 0, id == 0);
        EXPECT_EQ(cluster.senders + cluster.takers, "");
        if (id == 2) {
            EXPECT_THAT(last().message, AllOf(HasSubstr("not restored for t-0, t-1,"),
                                              HasSubstr("kafka-2 is not serving")));
        }
        cluster.down.clear();
        tick();
        expect_no_limit();
    }
}

TEST_F(RebalanceCancel, EndsWhenKafkaRefuses) {
    get_stuck();
    cluster.refusal = "Unable to revert";
    cancel();
    ticks(20);
    EXPECT_THAT(stall(), HasSubstr("Unable to revert"));
    ASSERT_TRUE(run(kBound - 20));
    EXPECT_THAT(last().message,
                AllOf(HasSubstr("still reassigning t-20, t-21,"), HasSubstr("Unable to revert")));
    expect_no_limit();
}

TEST_F(RebalanceCancel, EndsWithoutMetadataAndRemovesTheThrottlesAfterwards) {
    get_stuck();
    cluster.has_metadata = false;
    cancel();
    ASSERT_TRUE(run(kBound));
    EXPECT_THAT(last().message, AllOf(HasSubstr("not known which"), HasSubstr("throttles")));
    crash();
    tick();
    expect_no_limit();
}

TEST_F(RebalanceCancel, StopsCopiesThatNeverGetBack) {
    get_stuck();
    cluster.copy_takes = kNever;
    cancel();
    ASSERT_TRUE(run(kBound));
    EXPECT_EQ(running(), 0);
    EXPECT_THAT(last().message, HasSubstr("not restored for t-0"));
    expect_no_limit();
}

TEST_F(RebalanceCancel, KeepsTheLastInSyncReplica) {
    cluster.quorum = sim::Quorum::zookeeper;  // which would drop it
    get_stuck();
    cluster.partitions[20].isr = {3};
    cancel();
    ASSERT_TRUE(run(kBound));
    EXPECT_TRUE(cluster.partitions[20].isr.contains(3));
    EXPECT_THAT(last().message,
                AllOf(HasSubstr("still reassigning t-20 "), HasSubstr("too few in-sync")));
}

TEST_F(RebalanceCancel, GoesOnWhileCopiesCatchUpButNotWhileTheyFallBehind) {
    get_stuck();
    cluster.copy_takes = kNever;
    cancel();
    std::int64_t leader = kMebi;
    std::int64_t copy = 0;
    const auto grow = [&](std::int64_t written) {
        tick();
        Measures measures{.taken = cluster.now};
        measures.written[0].partitions["t"].assign(kPartitions, leader += written);
        measures.copying[2].partitions["t"].assign(20, copy += 100);
        note_measures(runtime.moving, last().moves, std::move(measures));
    };
    for (int second = 0; second < 2 * kBound; ++second) {
        grow(0);
    }
    EXPECT_EQ(last().state, OperationState::cancelling);
    EXPECT_EQ(stall(), "");
    for (int second = 0; second < kBound; ++second) {
        grow(200);
    }
    EXPECT_EQ(last().state, OperationState::cancelled);
}

TEST_F(RebalanceCancel, IsNotNeededForHealthToNameAStalledMove) {
    get_stuck();
    ticks(20);
    EXPECT_EQ(stall(), "");
    ticks(45);
    EXPECT_THAT(stall(), AllOf(HasSubstr("no progress for 1m"), HasSubstr("t-20")));
    EXPECT_THAT(codes(step.waits), Contains("NO_PROGRESS"));
    cluster.partitions[20].left = 0;
    ticks(3);
    EXPECT_EQ(stall(), "");
}

using RebalanceThrottle = RebalanceCancel;

TEST_F(RebalanceThrottle, ListsOfALargeTopicFitIntoAKafkaString) {
    cluster.partitions.resize(1900);
    cluster.copy_takes = 1;
    begin();
    ASSERT_TRUE(run());
    EXPECT_THAT(cluster.replicas(), Each(kAfter));
    EXPECT_LE(cluster.longest_list, 32'767U);
    EXPECT_GT(cluster.longest_list, 30'000U);
    EXPECT_FALSE(cluster.moved_without_limit);
    expect_no_limit();
}

// kafka-1, the node in hand, is silent or refuses to acknowledge the coordinator.
TEST(OperationCancel, EndsForEveryKind) {
    using enum OperationKind;
    for (const auto kind : {roll, restart, agent_upgrade, apply, settings, rebalance, migrate,
                            add_votes, remove_votes, disks}) {
        for (const bool is_silent : {true, false}) {
            SCOPED_TRACE(fmt::format("{} {}", to_string(kind), is_silent));
            auto view = quorum_of(3, 3, {});
            Operation operation{.id = "x-1", .work = {.kind = kind, .options = {}}};
            operation.work.document.phase = kind == migrate ? "copying" : "";
            operation.nodes = {{.name = "kafka-1", .turn = Turn::in_hand}, {.name = "kafka-2"}};
            if (kind == rebalance || kind == disks) {
                operation.moves.all = std::make_shared<const std::vector<PartitionMove>>();
            }
            if (kind == disks) {
                operation.moves.on_disks = std::make_shared<const std::vector<DiskMove>>(
                    1, DiskMove{.topic = "t", .from = "/a", .to = "/b", .broker = 1});
            }
            operation.state = OperationState::cancelling;
            Stepped stepped;
            for (int second = 0; second < kBound && acts(operation.state); ++second) {
                view.now += std::chrono::seconds{1};
                view.kafka.taken = view.now;
                for (auto& seen : view.nodes) {
                    seen.heard = seen.id == 1 && is_silent ? seen.heard : view.now;
                    seen.epoch = seen.id == 1 && !is_silent ? 6 : 7;
                }
                advance(operation, stepped.runtime, {.view = view, .epoch = 7, .now = view.now});
            }
            EXPECT_EQ(operation.state, OperationState::cancelled);
            if (operation.code == kCancelIncomplete) {
                EXPECT_THAT(operation.message, HasSubstr("kafka-1"));
            }
        }
    }
}

TEST(OperationStall, OfARollAndAHaltAreFindings) {
    auto view = cluster_of(3, 3, {});
    Operation operation{.id = "roll-1", .work = {}};
    operation.nodes = {{.name = "kafka-1", .turn = Turn::in_hand, .incarnation = "old"}};
    node(view, "kafka-1").state = "STARTING";
    Stepped stepped;
    const auto findings_after = [&](int seconds) {
        Step step;
        for (; seconds > 0; --seconds) {
            view.now += std::chrono::seconds{1};
            for (auto& seen : view.nodes) {
                seen.heard = view.now;
            }
            step = advance(operation, stepped.runtime, {.view = view, .now = view.now});
        }
        return codes(judge(view, operation_health(&operation, step)).findings);
    };
    EXPECT_THAT(findings_after(100), Not(Contains("OPERATION_STALLED")));
    EXPECT_THAT(findings_after(30), Contains("OPERATION_STALLED"));
    node(view, "kafka-1").recovered = 5;
    EXPECT_THAT(findings_after(1), Not(Contains("OPERATION_STALLED")));
    EXPECT_THAT(findings_after(901), Contains("OPERATION_HALTED"));
}

TEST(ReplicaFailure, QuotesKafkaForThePartitionsThatAreCopied) {
    const std::string entries =
        "no JSON\n[]\n"
        R"({"message":"Error for partition files-0 at offset 0","stack":"x.TooLarge: 3 MB\n\tat y"})"
        "\n"
        R"({"message":"Error for partition files-10 at offset 0"})"
        "\n";
    const auto found = find_replica_failure(1, entries, {{"files", {0, 1}}});
    EXPECT_EQ(found.value_or(Blocker{}).message,
              "kafka-1 failed to copy 1 partition (files-0): x.TooLarge: 3 MB");
    EXPECT_FALSE(find_replica_failure(1, entries, {{"files", {1}}, {"iles", {0}}}));
}

}  // namespace
}  // namespace ballast::coordinator::test::moving
