// Replicas on their way, in a cluster that obeys: a few at a time, never without a limit, and no
// limit is left behind, whoever dies on the way.
#include "coordinator/operations/moving_replicas.hpp"

#include <gmock/gmock.h>
#include <json/value.h>

#include <map>

#include "common/json.hpp"
#include "common/units.hpp"
#include "coordinator/operations/move_limits.hpp"
#include "coordinator/operations/move_measures.hpp"
#include "coordinator/operations/operation_book.hpp"
#include "coordinator/operations/operation_json.hpp"
#include "tests/unit/plan/clusters.hpp"

namespace ballast::coordinator::test {
namespace {

using std::chrono::seconds;
using ::testing::Each;
using ::testing::IsEmpty;
using ::testing::Pair;
using Ids = std::vector<std::int32_t>;

constexpr int kPartitions = 60;
const Ids kBefore{0, 1, 2};
const Ids kAfter{0, 1, 3};

// Four brokers, and one topic whose partitions take some seconds to move.
class MovingCluster {
  public:
    struct Partition {
        Ids replicas = kBefore;
        Ids target = {};  // empty: it does not move
        int left = 0;     // seconds
    };
    std::vector<Partition> partitions = std::vector<Partition>(kPartitions);
    std::map<std::int32_t, std::int64_t> limits;
    std::string senders;
    std::string takers;
    std::string down;  // a broker that does not serve
    SteadyTime now = SteadyTime{} + std::chrono::hours{1};
    std::size_t most_at_once = 0;
    bool moved_without_limit = false;

    ClusterView view() const {
        PartitionTableBuilder table;
        auto view = cluster_of(4, 1, {});
        for (int id = 0; id < 4; ++id) {
            table.add_broker(id);
        }
        table.begin_topic("t", false, std::int16_t{1});
        for (int i = 0; i < kPartitions; ++i) {
            const auto& one = partitions[static_cast<std::size_t>(i)];
            PartitionTable::NewPartition known{.partition = i, .replicas = one.replicas};
            known.isr = one.replicas;
            known.leader = one.replicas.front();
            if (!one.target.empty()) {
                known.replicas = one.target;
                for (const auto id : one.replicas) {
                    if (std::ranges::find(one.target, id) == one.target.end()) {
                        known.replicas.push_back(id);
                        known.removing.push_back(id);
                    }
                }
                for (const auto id : one.target) {
                    if (std::ranges::find(one.replicas, id) == one.replicas.end()) {
                        known.adding.push_back(id);
                    }
                }
            }
            EXPECT_TRUE(table.add_partition(known));
        }
        view.kafka.partitions = std::move(table).build();
        view.now = now;
        view.kafka.taken = now;
        for (auto& node : view.nodes) {
            node.heard = now;
            node.epoch = 7;
            node.clients_wait = std::chrono::milliseconds{20};
        }
        if (!down.empty()) {
            take_down(view, down);
        }
        return view;
    }

    Result<OrderState> obey(const Order& order) {
        if (order.node == down) {
            return fail(ErrorKind::unreachable, "it is down");
        }
        if (order.kind == OrderKind::limit) {
            limits[order.broker] = order.limit;
            std::erase_if(limits, [](const auto& limit) { return limit.second == 0; });
        } else if (order.kind == OrderKind::limit_topics) {
            senders = order.topics.front().senders;
            takers = order.topics.front().takers;
        } else if (order.kind == OrderKind::move) {
            for (const auto& move : order.moves) {
                auto& one = partitions.at(static_cast<std::size_t>(move.partition));
                one.target = move.to == one.replicas ? Ids{} : move.to;
                one.left = 3;
                moved_without_limit = moved_without_limit || limits.size() < 3 || takers.empty();
            }
        }
        return OrderState::done;
    }

    void pass() {
        now += seconds{1};
        const auto moves = std::ranges::count_if(
            partitions, [](const Partition& one) { return !one.target.empty(); });
        most_at_once = std::max(most_at_once, static_cast<std::size_t>(moves));
        for (auto& one : partitions) {
            if (!one.target.empty() && --one.left <= 0) {
                one.replicas = std::exchange(one.target, {});
            }
        }
    }

    std::vector<Ids> replicas() const {
        std::vector<Ids> all;
        for (const auto& one : partitions) {
            all.push_back(one.replicas);
        }
        return all;
    }
};

class MovingReplicas : public ::testing::Test {
  protected:
    MovingCluster cluster;
    OperationBook book;
    Attention attention;
    Step step;  // the last one

    void begin(std::int64_t limit = 0) {
        std::vector<PartitionMove> moves;
        for (int i = 0; i < kPartitions; ++i) {
            moves.push_back(
                {.topic = "t", .partition = i, .from = kBefore, .to = kAfter, .bytes = 1000});
        }
        OperationRequest request{
            .work = {.kind = OperationKind::rebalance,
                     .options = {.nodes = {"kafka-0", "kafka-1", "kafka-2", "kafka-3"}}}};
        request.moves = {.all = std::make_shared<const std::vector<PartitionMove>>(moves),
                         .limit = limit};
        const auto begun = book.begin(request, cluster.view(), {});
        ASSERT_TRUE(begun) << begun.error().error.message;
    }
    void tick() {
        const auto view = cluster.view();
        const Situation now{.view = view, .epoch = 7, .now = cluster.now, .wall = {}};
        if (auto* const operation = book.active()) {
            step = advance(*operation, attention, now);
            for (const auto& order : step.orders) {
                note_answer(attention, order, cluster.obey(order));
            }
        } else {
            for (const auto& [id, order] : limits_left(book.all(), now)) {
                if (cluster.obey(order)) {
                    std::erase(book.find_to_change(id)->moves.limited_brokers, order.broker);
                }
            }
        }
        cluster.pass();
    }
    bool run(int most = 200) {
        while (book.active() != nullptr && most-- > 0) {
            tick();
        }
        return book.active() == nullptr;
    }
    // Another coordinator goes on with what the journal has.
    void crash() {
        attention = {};
        std::vector<Operation> kept;
        for (const auto& operation : book.all()) {
            kept.push_back(read_operation(to_json(to_json_value(operation))).value());
        }
        book = OperationBook(std::move(kept));
    }
    // Each partition grows by a MiB a second, and none arrives.
    void tick_while_clients_write(int count) {
        for (int second = 1; second <= count; ++second) {
            for (auto& one : cluster.partitions) {
                one.left = count;
            }
            tick();
            Measures measures{.taken = cluster.now};
            for (const auto& [broker, topics] : step.written) {
                measures.written[broker].partitions["t"].assign(kPartitions, second * kMebi);
            }
            note_measures(attention.moving, book.all().back().moves, std::move(measures));
        }
    }
    void expect_no_limit() const {
        EXPECT_THAT(cluster.limits, IsEmpty());
        EXPECT_EQ(cluster.senders + cluster.takers, "");
        EXPECT_THAT(book.all().back().moves.limited_brokers, IsEmpty());
        EXPECT_FALSE(book.all().back().moves.limited_topics);
    }
};

TEST_F(MovingReplicas, ComeAFewAtATimeAndNeverWithoutALimit) {
    begin();
    ASSERT_TRUE(run());
    EXPECT_EQ(book.all().back().state, OperationState::done);
    EXPECT_THAT(cluster.replicas(), Each(kAfter));
    EXPECT_LE(cluster.most_at_once, 20U);
    EXPECT_FALSE(cluster.moved_without_limit);
    expect_no_limit();
}

TEST_F(MovingReplicas, TellHowFarAndHowFastTheyAre) {
    begin();
    for (int i = 0; i < 7; ++i) {
        tick();
    }
    EXPECT_EQ(step.moved.partitions_done, 20U);
    EXPECT_EQ(step.moved.bytes.all, 1000 * kPartitions);
    EXPECT_EQ(step.moved.bytes.done, 20'000);
    EXPECT_GT(step.moved.rate, 1000);
    EXPECT_LT(step.moved.rate, 20'000);
    ASSERT_THAT(step.moved.brokers, ::testing::SizeIs(1));
    EXPECT_EQ(step.moved.brokers.at(3).done, 20'000);
    attention.moving.copied[3] = 5000;
    tick();
    EXPECT_EQ(step.moved.brokers.at(3).done, 45'000) << "with what is on its way";
}

TEST_F(MovingReplicas, HaveTheLimitThatWasAskedFor) {
    begin(5'000'000);
    for (int i = 0; i < 6; ++i) {
        tick();
    }
    EXPECT_THAT(cluster.limits, Each(Pair(::testing::_, 5'000'000)));
    EXPECT_EQ(cluster.limits.size(), 4U);
    EXPECT_TRUE(cluster.takers.starts_with("0:3,1:3")) << "those that come";
    EXPECT_TRUE(cluster.senders.starts_with("0:0,0:1,0:2,")) << "those that are there";
}

TEST_F(MovingReplicas, AreNeverSlowerThanClientsWrite) {
    begin();
    tick_while_clients_write(9);
    EXPECT_EQ(attention.moving.inbound, 3 * kPartitions * kMebi) << "one leader, three that follow";
    EXPECT_GT(cluster.limits.at(0), attention.moving.inbound);
}

TEST_F(MovingReplicas, TellOfALimitAtWhichTheyNeverArrive) {
    begin(5 * kMebi);
    tick_while_clients_write(5);
    EXPECT_THAT(codes(step.waits), ::testing::Contains("THROTTLE_TOO_LOW"));
    EXPECT_EQ(cluster.limits.at(0), 5 * kMebi);
}

TEST_F(MovingReplicas, SurviveTheirCoordinatorAtAnyMoment) {
    for (int moment = 1; moment < 25; ++moment) {
        cluster = {};
        book = OperationBook();
        attention = {};
        begin();
        for (int i = 0; i < moment && book.active() != nullptr; ++i) {
            tick();
        }
        crash();
        ASSERT_TRUE(run()) << moment;
        EXPECT_THAT(cluster.replicas(), Each(kAfter)) << moment;
        EXPECT_FALSE(cluster.moved_without_limit) << moment;
        expect_no_limit();
    }
}

// A ConfigMap has 1 MiB.
TEST_F(MovingReplicas, FitIntoARowOfTheJournal) {
    std::vector<PartitionMove> moves;
    for (int i = 0; i < static_cast<int>(kMostMoves); ++i) {
        moves.push_back({.topic = "a-topic-of-a-usual-name-" + std::to_string(i / 10),
                         .partition = i % 10,
                         .from = {1001, 1002, 1003},
                         .to = {1004, 1002, 1003},
                         .bytes = 1'000'000'000'000});
    }
    const Moves all{.all = std::make_shared<const std::vector<PartitionMove>>(moves),
                    .limited_brokers = {7, 8}};
    const auto text = to_json(to_json_value(all));
    EXPECT_LT(text.size(), 800U << 10U);
    const auto read = read_moves(to_json_value(all));
    ASSERT_TRUE(read) << read.error().message;
    EXPECT_EQ(read->all->size(), moves.size());
    EXPECT_EQ(read->limited_brokers, all.limited_brokers);
    auto damaged = to_json_value(all);
    damaged["topics"]["a-topic-of-a-usual-name-0"][0] = "3 1,x 2 5";
    EXPECT_FALSE(read_moves(damaged));
}

TEST_F(MovingReplicas, GoBackWhenCancelled) {
    for (const int moment : {2, 5, 8}) {
        cluster = {};
        book = OperationBook();
        attention = {};
        begin();
        for (int i = 0; i < moment; ++i) {
            tick();
        }
        ASSERT_TRUE(book.steer("rebalance-1", OperationEvent::cancel, "a test", {}));
        if (moment == 8) {
            crash();
        }
        ASSERT_TRUE(run()) << moment;
        EXPECT_EQ(book.all().back().state, OperationState::cancelled);
        EXPECT_THAT(cluster.replicas(), Each(kBefore)) << moment;
        expect_no_limit();
    }
}

TEST_F(MovingReplicas, RestWhilePaused) {
    begin();
    for (int i = 0; i < 6; ++i) {
        tick();
    }
    ASSERT_TRUE(book.steer("rebalance-1", OperationEvent::pause, "a test", {}));
    for (int i = 0; i < 10; ++i) {
        tick();
    }
    EXPECT_EQ(book.active()->state, OperationState::paused);
    const auto moved = std::ranges::count(cluster.replicas(), kAfter);
    EXPECT_GT(moved, 0);
    EXPECT_LT(moved, kPartitions);
    expect_no_limit();
    ASSERT_TRUE(book.steer("rebalance-1", OperationEvent::cancel, "a test", {}));
    ASSERT_TRUE(run());
    EXPECT_THAT(cluster.replicas(), Each(kBefore)) << "also from here";
}

TEST_F(MovingReplicas, WaitForABrokerThatTakesThem) {
    begin();
    cluster.down = "kafka-3";
    for (int i = 0; i < 10; ++i) {
        tick();
    }
    EXPECT_THAT(cluster.replicas(), Each(kBefore));
    EXPECT_EQ(book.active()->state, OperationState::running);
    EXPECT_THAT(planned_restarts(book.active()).nodes, IsEmpty()) << "health tells of it";
    cluster.down.clear();
    ASSERT_TRUE(run());
    EXPECT_THAT(cluster.replicas(), Each(kAfter));
}

// One that lost its replicas is down when the operation ends.
TEST_F(MovingReplicas, LeaveNoLimitWithABrokerThatWasAway) {
    begin();
    for (int i = 0; i < 8; ++i) {
        tick();
    }
    cluster.down = "kafka-2";
    ASSERT_TRUE(run());
    EXPECT_EQ(cluster.limits.size(), 1U);
    EXPECT_EQ(book.all().back().moves.limited_brokers, Ids{2}) << "the ledger knows it";
    crash();
    tick();
    EXPECT_EQ(cluster.limits.size(), 1U);
    cluster.down.clear();
    tick();
    expect_no_limit();
}

TEST_F(MovingReplicas, RespectWhatOthersMove) {
    const Ids others{3, 2, 1};
    cluster.partitions[7].replicas = others;
    begin();
    ASSERT_TRUE(run());
    EXPECT_EQ(cluster.partitions[7].replicas, others);
    EXPECT_EQ(std::ranges::count(cluster.replicas(), kAfter), kPartitions - 1);
}

}  // namespace
}  // namespace ballast::coordinator::test
