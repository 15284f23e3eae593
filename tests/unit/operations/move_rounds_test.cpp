// A rebalance in rounds is done only when its last round is.
#include "coordinator/operations/moves/move_rounds.hpp"

#include <gmock/gmock.h>
#include <json/value.h>

#include "common/base/json.hpp"
#include "tests/unit/operations/moving_cluster.hpp"

namespace ballast::coordinator::test {
namespace {

class MoveRounds : public moving::MovingReplicas {
  protected:
    static constexpr std::size_t kFirstRound = 30;

    MoveRounds() {
        cluster.partitions.resize(kFirstRound + 10);
        begin();
        auto& moves = book.worker()->moves;
        rest.moves.assign(moves.all->begin() + kFirstRound, moves.all->end());
        rest.nodes = book.worker()->work.options.nodes;
        moves.all = std::make_shared<const std::vector<PartitionMove>>(
            moves.all->begin(), moves.all->begin() + kFirstRound);
        moves.later = rest.moves.size();
        moves.request =
            std::make_shared<const RebalanceOptions>(RebalanceOptions{.leave = {"kafka-0"}});
    }

    void finish_first_round() {
        ASSERT_FALSE(run());
        ASSERT_TRUE(awaits_next_round(*book.worker()));
    }

    std::ptrdiff_t moved() const { return std::ranges::count(cluster.replicas(), moving::kAfter); }

    RebalancePlan rest;
};

TEST_F(MoveRounds, ContinueAfterARestartUntilAllHaveMoved) {
    finish_first_round();
    EXPECT_EQ(moved(), kFirstRound);
    crash();
    ASSERT_TRUE(awaits_next_round(*book.worker()));
    EXPECT_EQ(*book.worker()->moves.request, RebalanceOptions{.leave = {"kafka-0"}});
    begin_next_round(*book.worker(), rest, {});
    ASSERT_TRUE(run());
    EXPECT_EQ(book.all().back().state, OperationState::done);
    EXPECT_EQ(moved(), std::ssize(cluster.partitions));
    expect_no_limit();
}

TEST_F(MoveRounds, ThrottleEachRoundAndCancelOnlyTheCurrentOne) {
    finish_first_round();
    begin_next_round(*book.worker(), rest, {});
    for (int ticks = 0; ticks < 200 && moved() == kFirstRound; ++ticks) {
        tick();
    }
    ASSERT_TRUE(book.steer(book.worker()->id, OperationEvent::cancel, "alice", {}));
    ASSERT_TRUE(run());
    EXPECT_EQ(book.all().back().state, OperationState::cancelled);
    EXPECT_EQ(moved(), kFirstRound);
    EXPECT_FALSE(cluster.moved_without_limit);
    expect_no_limit();
}

TEST_F(MoveRounds, EndIfNothingIsLeft) {
    finish_first_round();
    begin_next_round(*book.worker(), {}, {});
    ASSERT_TRUE(run());
    EXPECT_EQ(book.all().back().state, OperationState::done);
}

TEST_F(MoveRounds, HaltBeforeARoundThatIsRefusedOrUnconfirmedOrGetsNowhere) {
    finish_first_round();
    std::vector plans{rest, rest, rest};
    plans[0].refused = {{.code = "BROKER_DOWN", .message = "kafka-3 is not serving"}};
    plans[1].warnings = {{.code = "FEWER_REPLICAS", .message = "The replication factor falls."}};
    plans[2].later = rest.moves.size();
    for (const auto& plan : plans) {
        begin_next_round(*book.worker(), plan, {});
        EXPECT_EQ(book.worker()->state, OperationState::halted);
        EXPECT_EQ(book.worker()->code, kMovesRemain);
        ASSERT_TRUE(book.steer(book.worker()->id, OperationEvent::resume, "alice", {}));
        EXPECT_TRUE(awaits_next_round(*book.worker()));
    }
}

TEST_F(MoveRounds, DoNotTakeALostPlanFileForAPlainRebalance) {
    book.worker()->moves.request =
        std::make_shared<const RebalanceOptions>(RebalanceOptions{.given = rest.moves});
    crash();
    EXPECT_EQ(book.worker()->moves.request, nullptr);
    EXPECT_EQ(book.worker()->moves.later, rest.moves.size());
}

}  // namespace
}  // namespace ballast::coordinator::test
