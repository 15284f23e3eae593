#include "coordinator/operations/journal/operation_book.hpp"

#include <gmock/gmock.h>
#include <json/value.h>

#include "common/base/json.hpp"
#include "coordinator/operations/journal/operation_json.hpp"
#include "tests/unit/plan/clusters.hpp"

namespace ballast::coordinator::test {
namespace {

using ::testing::Contains;
using ::testing::HasSubstr;

const WallTime kNow = WallTime{} + std::chrono::days{20000};

ClusterView well() {
    return cluster_of(3, 3, {{"orders", 2, {{{0, 1, 2}, {0, 1, 2}}}}});
}

TEST(OperationTable, HasNoWayOutOfWhatIsOverAndOneOutOfAllElse) {
    for (const auto state :
         {OperationState::running, OperationState::pausing, OperationState::paused,
          OperationState::halted, OperationState::cancelling, OperationState::cancelled,
          OperationState::done}) {
        const auto leaves = std::ranges::any_of(operation_transitions(), [&](const auto& row) {
            return row.from == state && row.to != state;
        });
        EXPECT_NE(leaves, is_over(state)) << to_string(state);
        EXPECT_EQ(parse_operation_state(to_string(state)), state);
    }
}

TEST(OperationBook, LetsOneOperationActAndNamesIt) {
    OperationBook book;
    ASSERT_TRUE(book.begin({.by = "alice"}, well(), kNow));
    const auto second = book.begin({.by = "bob"}, well(), kNow);
    ASSERT_FALSE(second);
    EXPECT_EQ(second.error().error.code, "OPERATION_ACTIVE");
    EXPECT_EQ(second.error().operation, "roll-1");
}

TEST(OperationBook, GivesTheFirstAnswerToARepeatedRequest) {
    OperationBook book;
    const OperationRequest request{.reason = "new kernel", .by = "alice", .key = "k1"};
    ASSERT_TRUE(book.begin(request, well(), kNow));
    const auto again = book.begin(request, well(), kNow);
    ASSERT_TRUE(again);
    EXPECT_FALSE(again->fresh);
    EXPECT_EQ(again->operation->id, "roll-1");
    auto other = request;
    other.work.options.policy.spare = 1;
    EXPECT_EQ(book.begin(other, well(), kNow).error().error.code, "KEY_REUSED");
}

TEST(OperationBook, RefusesWhatIsNotSafeAndNamesThePartitions) {
    const auto view = cluster_of(3, 3, {{"orders", 2, {{{0, 1, 2}, {0, 1}}}}});
    OperationBook book;
    const auto refused = book.begin({}, view, kNow);
    ASSERT_FALSE(refused);
    EXPECT_EQ(refused.error().error.code, "NOT_SAFE");
    EXPECT_THAT(codes(refused.error().blockers), Contains("UNDER_MIN_ISR"));
    EXPECT_THAT(refused.error().blockers.front().message, HasSubstr("orders-0"));
    EXPECT_EQ(book.worker(), nullptr);
}

TEST(OperationBook, ListsWhatAnAllowedOneCosts) {
    const auto view = cluster_of(3, 3, {{"single", 1, {{{0}, {0}}}}});
    OperationBook book;
    ASSERT_FALSE(book.begin({}, view, kNow));
    const auto begun = book.begin({.work = {.options = with_consent({})}}, view, kNow);
    ASSERT_TRUE(begun);
    EXPECT_THAT(begun->operation->history.back().text,
                AllOf(HasSubstr("downtime was allowed"), HasSubstr("single-0")));
}

TEST(OperationBook, TellsWhatIsNotKnownFromWhatIsNotSafe) {
    auto view = well();
    view.kafka.reassignments_known = false;
    OperationBook book;
    EXPECT_EQ(
        book.begin({.work = {.options = {.role = RollRole::kafka}}}, view, kNow).error().error.code,
        "NOT_KNOWN");
}

TEST(OperationBook, LacksFactsWhereNothingElseIsInTheWay) {
    auto view = cluster_of(3, 3, {{"orders", kOfTheLeader, {{{0, 1, 2}, {0, 1, 2}}}}});
    OperationBook book;
    EXPECT_TRUE(book.lacks_facts({}, view)) << "no broker has told its min.insync.replicas";
    set_min_isr(view, {2, 2, 2});
    EXPECT_FALSE(book.lacks_facts({}, view));
    set_min_isr(view, {3, 3, 3});
    EXPECT_FALSE(book.lacks_facts({}, view)) << "it is known, and not safe";
}

TEST(OperationBook, WaitsForAnAgentThatHasJustStoppedResponding) {
    auto view = cluster_of(3, 3, {{"orders", 2, {{{0, 1, 2}, {0, 1, 2}}}}});
    OperationBook book;
    view.nodes[0].heard = view.now - std::chrono::seconds{6};
    EXPECT_TRUE(book.lacks_facts({}, view));
    view.nodes[0].heard = view.now - std::chrono::seconds{16};
    EXPECT_FALSE(book.lacks_facts({}, view));
    EXPECT_EQ(book.begin({}, view, kNow).error().error.code, "NOT_SAFE");
}

TEST(OperationBook, LetsAWaitingOperationBeSupersededAndNoOtherOne) {
    OperationBook book;
    ASSERT_TRUE(book.begin({}, well(), kNow));
    book.worker()->nodes.front().turn = Turn::in_hand;
    const OperationRequest urgent{.supersede = true};
    EXPECT_EQ(book.begin(urgent, well(), kNow).error().error.code, "OPERATION_ACTIVE");
    book.worker()->nodes.front().turn = Turn::done;
    const auto begun = book.begin(urgent, well(), kNow);
    ASSERT_TRUE(begun);
    EXPECT_EQ(begun->operation->id, "roll-2");
    EXPECT_EQ(book.find("roll-1")->state, OperationState::cancelled);
    EXPECT_THAT(book.find("roll-1")->message, HasSubstr("roll-2"));
}

TEST(OperationBook, SteersByTheTable) {
    OperationBook book;
    ASSERT_TRUE(book.begin({}, well(), kNow));
    EXPECT_TRUE(book.steer("roll-1", OperationEvent::resume, "bob", kNow)) << "it runs already";
    EXPECT_TRUE(book.steer("roll-1", OperationEvent::cancel, "bob", kNow));
    EXPECT_EQ(book.steer("roll-1", OperationEvent::pause, "bob", kNow).error().code, "NOT_NOW");
    EXPECT_EQ(book.steer("roll-9", OperationEvent::pause, "bob", kNow).error().kind,
              ErrorKind::not_found);
    book.worker()->state = OperationState::cancelled;
    EXPECT_TRUE(book.steer("roll-1", OperationEvent::cancel, "bob", kNow)) << "asked for again";
    EXPECT_EQ(book.steer("roll-1", OperationEvent::resume, "bob", kNow).error().code,
              "OPERATION_OVER");
}

TEST(OperationBook, SteersNothingThatIsOver) {
    OperationBook book;
    ASSERT_TRUE(book.begin({}, well(), kNow));
    book.worker()->state = OperationState::done;
    EXPECT_EQ(book.steer("roll-1", OperationEvent::cancel, "bob", kNow).error().code,
              "OPERATION_OVER");
}

TEST(OperationJson, GivesTheSameOperationBack) {
    OperationBook book;
    ASSERT_TRUE(book.begin({.work = {.options = {.role = RollRole::kafka,
                                                 .nodes = {"kafka-1"},
                                                 .max_parallel = 2,
                                                 .policy = {.allow_unavailable = true}}},
                            .reason = "new kernel",
                            .by = "alice",
                            .key = "k1"},
                           well(), kNow));
    auto operation = *book.worker();
    operation.nodes.front() = {.name = "kafka-1",
                               .turn = Turn::in_hand,
                               .command_id = "roll-1-kafka-1-1",
                               .incarnation = "17:5:boot",
                               .tries = 1,
                               .began = kNow,
                               .ended = {},
                               .note = "slow"};
    const auto read = read_operation(to_json(to_json_value(operation)));
    ASSERT_TRUE(read) << read.error().message;
    EXPECT_EQ(*read, operation);
    EXPECT_FALSE(read_operation("{}"));
}

}  // namespace
}  // namespace ballast::coordinator::test
