// Replicas between the directories of two brokers that obey: never without a limit, and none is
// left behind.
#include "coordinator/operations/moves/moving_on_disks.hpp"

#include <gmock/gmock.h>
#include <json/value.h>

#include <variant>

#include "common/base/json.hpp"
#include "coordinator/operations/advance.hpp"
#include "coordinator/operations/journal/operation_book.hpp"
#include "coordinator/operations/journal/operation_json.hpp"
#include "coordinator/operations/moves/move_limits.hpp"
#include "coordinator/operations/moves/move_measures.hpp"
#include "tests/unit/operations/stepped.hpp"
#include "tests/unit/plan/clusters.hpp"

namespace ballast::coordinator::test {
namespace {

using ::testing::ElementsAre;
using ::testing::IsEmpty;

constexpr int kOnEachBroker = 50;

struct BrokerWithDisks {
    struct Replica {
        std::string present = "/old";
        std::string future = {};
        int left = 0;  // seconds
    };
    std::vector<Replica> replicas = std::vector<Replica>(kOnEachBroker);
    std::int64_t limit = 0;
    bool is_down = false;
    std::int16_t disk_error = 0;

    void obey(const Order& order) {
        if (const auto* const throttle = std::get_if<BrokerThrottleOrder>(&order)) {
            EXPECT_TRUE(throttle->of_disks);
            limit = throttle->rate;
        }
        EXPECT_FALSE(std::holds_alternative<TopicThrottleOrder>(order));
        const auto* const moving = std::get_if<DiskMoveOrder>(&order);
        for (const auto& move : moving != nullptr ? moving->moves : std::vector<DiskMove>()) {
            EXPECT_GT(limit, 0);
            auto& replica = replicas.at(static_cast<std::size_t>(move.partition));
            replica.future = move.to == replica.present ? "" : move.to;
            replica.left = 4;
        }
        EXPECT_GE(std::ranges::count(replicas, "", &Replica::future), kOnEachBroker - 20);
    }
    void pass() {
        for (auto& replica : replicas) {
            if (!is_down && !replica.future.empty() && --replica.left == 0) {
                replica.present = std::exchange(replica.future, {});
            }
        }
    }
    DiskUse tell() const {
        DiskUse use;
        for (const std::string path : {"/old", "/new", "/third"}) {
            kafka::LogDir::Topic topic{.name = "t", .partitions = {}};
            for (int i = 0; i < kOnEachBroker; ++i) {
                const auto& replica = replicas[static_cast<std::size_t>(i)];
                if (replica.present == path || replica.future == path) {
                    topic.partitions.push_back({.index = i,
                                                .bytes = replica.future == path ? 400 : 1000,
                                                .future = replica.future == path});
                }
            }
            use.directories.directories.push_back(
                {.error = disk_error, .path = path, .topics = {topic}});
        }
        return use;
    }
    std::ptrdiff_t in(const char* directory) const {
        return std::ranges::count(replicas, directory, &Replica::present);
    }
};

class MovingOnDisks : public ::testing::Test, protected Stepped {
  protected:
    std::array<BrokerWithDisks, 2> brokers;
    int second = 0;

    MovingOnDisks() { begin(); }
    void begin() {
        brokers = {};
        book = OperationBook();
        runtime = {};
        std::vector<DiskMove> moves;
        for (int i = 0; i < 2 * kOnEachBroker; ++i) {
            moves.push_back({"t", i / 2, "/old", "/new", 1000, i % 2});
        }
        OperationRequest request{
            .work = {.kind = OperationKind::disks, .options = {.nodes = {"kafka-0", "kafka-1"}}}};
        request.moves = {.all = std::make_shared<const std::vector<PartitionMove>>(),
                         .on_disks = std::make_shared<const std::vector<DiskMove>>(moves)};
        EXPECT_TRUE(book.begin(request, view(), {}));
    }
    ClusterView view() const {
        auto view = cluster_of(2, 1, {});
        view.now = SteadyTime{} + std::chrono::seconds{3600 + second};
        for (auto& node : view.nodes) {
            node.heard = view.now;
            node.epoch = 7;
        }
        if (brokers[1].is_down) {
            take_down(view, "kafka-1");
        }
        return view;
    }
    // Brokers tell less often than steps are taken.
    void tick(int count = 1) {
        for (; count > 0 && book.worker() != nullptr; --count, ++second) {
            const auto seen = view();
            step = advance(*book.worker(), runtime, {.view = seen, .epoch = 7, .now = seen.now});
            for (const auto& order : step.orders) {
                brokers.at(node_of(order) == "kafka-0" ? 0 : 1).obey(order);
                note_answer(runtime, order, OrderState::done);
            }
            Measures measures{.taken = seen.now};
            for (const auto& [id, topics] : step.written) {
                if (const auto& broker = brokers.at(static_cast<std::size_t>(id));
                    !broker.is_down) {
                    measures.written[id] = broker.tell();
                }
            }
            if (second % 3 == 0) {
                note_measures(runtime.moving, last().moves, std::move(measures));
            }
            std::ranges::for_each(brokers, &BrokerWithDisks::pass);
        }
    }
    const Operation& last() const { return book.all().back(); }
    void steer(OperationEvent event) { ASSERT_TRUE(book.steer(last().id, event, "a test", {})); }
    void expect_end(OperationState state, const char* directory) {
        tick(200);
        EXPECT_EQ(last().state, state);
        for (const auto& broker : brokers) {
            EXPECT_EQ(broker.in(directory), kOnEachBroker);
            EXPECT_EQ(std::ranges::count(broker.replicas, "", &BrokerWithDisks::Replica::future),
                      kOnEachBroker);
            EXPECT_EQ(broker.limit, 0);
        }
        EXPECT_THAT(last().moves.limited_brokers, IsEmpty());
    }
};

TEST_F(MovingOnDisks, TellHowFarEachBrokerIs) {
    tick(5);
    EXPECT_EQ(step.moved.bytes.all, 2000 * kOnEachBroker);
    EXPECT_EQ(step.moved.brokers.at(1).done, 20 * 400);
    expect_end(OperationState::done, "/new");
}

TEST_F(MovingOnDisks, SurviveTheirCoordinatorAtAnyMoment) {
    for (int moment = 0; moment < 30; ++moment) {
        SCOPED_TRACE(moment);
        begin();
        tick(moment);
        runtime = {};
        book = OperationBook({read_operation(to_json(to_json_value(last()))).value()});
        expect_end(OperationState::done, "/new");
    }
}

TEST_F(MovingOnDisks, GoBackWhenCancelledAtAnyMoment) {
    for (int moment = 1; moment < 15; ++moment) {
        SCOPED_TRACE(moment);
        begin();
        tick(moment);
        steer(OperationEvent::cancel);
        expect_end(OperationState::cancelled, "/old");
    }
}

TEST_F(MovingOnDisks, StopCopiesThatNeverGetBackAndNameThem) {
    tick(9);
    ASSERT_GT(brokers[0].in("/new"), 0);
    steer(OperationEvent::cancel);
    for (int i = 0; i < 100; ++i) {
        tick();
        for (auto& replica : brokers[0].replicas) {
            replica.left = 4;
        }
    }
    EXPECT_EQ(last().state, OperationState::cancelled);
    EXPECT_THAT(last().message, ::testing::HasSubstr("t-0 on kafka-0"));
    EXPECT_EQ(std::ranges::count(brokers[0].replicas, "", &BrokerWithDisks::Replica::future),
              kOnEachBroker);
    EXPECT_EQ(brokers[0].limit, 0);
    EXPECT_EQ(brokers[1].in("/old"), kOnEachBroker);
}

TEST_F(MovingOnDisks, PauseWithoutALimit) {
    tick(3);
    steer(OperationEvent::pause);
    tick(50);
    EXPECT_EQ(last().state, OperationState::paused);
    EXPECT_EQ(brokers[0].in("/new"), 20);
    EXPECT_EQ(brokers[0].limit, 0);
    runtime.rest();
    steer(OperationEvent::resume);
    expect_end(OperationState::done, "/new");
}

TEST_F(MovingOnDisks, LeaveWhatSomebodyElseMoves) {
    brokers[0].replicas[7].present = "/third";
    tick(200);
    EXPECT_EQ(last().state, OperationState::done);
    EXPECT_EQ(brokers[0].in("/third"), 1);
}

TEST_F(MovingOnDisks, WaitForABrokerThatIsAwayUntilAPersonEndsIt) {
    tick(3);
    brokers[1].is_down = true;
    tick(100);
    EXPECT_EQ(brokers[0].in("/new"), kOnEachBroker);
    EXPECT_THAT(codes(step.waits), ::testing::Contains("BROKER_AWAY"));
    steer(OperationEvent::cancel);
    tick(100);
    EXPECT_EQ(last().state, OperationState::cancelled);
    EXPECT_THAT(last().moves.limited_brokers, ElementsAre(1));
    brokers[1].is_down = false;
    const auto back = view();
    for (const auto& left : limits_left(book.all(), {.view = back})) {
        brokers[1].obey(left.order);
    }
    EXPECT_EQ(brokers[1].limit, 0);
}

TEST_F(MovingOnDisks, AreRefusedFromADamagedJournal) {
    auto row = to_json_value(last().moves);
    for (const auto* const line : {"0 0 0 2 10", "0 0 0 1", "0 0 -1 1 10", "0 0 a 1 10", ""}) {
        row["on_disks"]["t"][0] = line;
        EXPECT_FALSE(read_moves(row)) << line;
    }
}

TEST_F(MovingOnDisks, AreIncompleteIfTheirDiskFails) {
    tick(5);
    brokers[1].replicas.assign(kOnEachBroker, {.present = ""});
    brokers[1].disk_error = 56;
    tick(200);
    EXPECT_EQ(last().code, "INCOMPLETE");
    EXPECT_THAT(last().message, testing::HasSubstr("whose disk failed"));
}

TEST_F(MovingOnDisks, CountNothingAsMovedThatWasDeleted) {
    tick(5);
    brokers[1].replicas.assign(kOnEachBroker, {.present = ""});
    tick(200);
    EXPECT_EQ(last().state, OperationState::done);
    EXPECT_EQ(last().code, "");
    EXPECT_EQ(last().message, "skipped 50 replicas that disappeared during the operation");
    EXPECT_EQ(read_moves(to_json_value(last().moves)).value().count(), 50U);
    EXPECT_EQ(step.moved.bytes.done, 1000 * kOnEachBroker);
}

}  // namespace
}  // namespace ballast::coordinator::test
