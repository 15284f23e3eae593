// A rebalance of one topic in a cluster that follows the model of Kafka's reassignments, a second
// at a time.
#pragma once

#include <gmock/gmock.h>
#include <json/value.h>

#include <map>
#include <variant>

#include "common/base/json.hpp"
#include "common/base/units.hpp"
#include "coordinator/operations/advance.hpp"
#include "coordinator/operations/journal/operation_book.hpp"
#include "coordinator/operations/journal/operation_json.hpp"
#include "coordinator/operations/moves/move_limits.hpp"
#include "coordinator/operations/moves/move_measures.hpp"
#include "tests/sim/coordinator/kafka_reassignment.hpp"
#include "tests/unit/operations/stepped.hpp"
#include "tests/unit/plan/clusters.hpp"

namespace ballast::coordinator::test::moving {

using Ids = std::vector<std::int32_t>;

constexpr int kPartitions = 60;
inline const Ids kBefore{0, 1, 2};
inline const Ids kAfter{0, 1, 3};

// Four brokers, and one topic whose partitions take some seconds to move.
class MovingCluster {
  public:
    struct Partition : sim::KafkaReassignment {
        Partition() : KafkaReassignment{.replicas = kBefore, .isr = {0, 1, 2}} {}
        int left = 0;  // seconds until the new replicas are in sync
    };
    std::vector<Partition> partitions = std::vector<Partition>(kPartitions);
    sim::Quorum quorum = sim::Quorum::kraft;
    int copy_takes = 3;   // seconds
    std::string refusal;  // Kafka's answer to every reassignment and cancel; empty: it obeys
    std::int32_t cordoned = -1;
    bool has_metadata = true;
    std::chrono::seconds snapshot_age{0};  // A large cluster accepts up to 24 s.
    std::size_t longest_list = 0;          // of throttled replicas, in bytes
    std::map<std::int32_t, std::int64_t> limits;
    std::string senders;
    std::string takers;
    std::string down;  // a broker that does not serve
    SteadyTime now = SteadyTime{} + std::chrono::hours{1};
    std::chrono::milliseconds clients_wait{20};
    std::chrono::milliseconds request_cost{0};  // of each partition that is reassigned
    std::size_t most_at_once = 0;
    bool moved_without_limit = false;

    ClusterView view() const {
        PartitionTableBuilder table;
        auto view = cluster_of(4, 1, {});
        for (int id = 0; id < 4; ++id) {
            table.add_broker(id);
        }
        table.begin_topic("t", false, std::int16_t{1});
        std::int32_t index = 0;
        for (const auto& one : partitions) {
            const auto leader =
                std::ranges::find_if(one.replicas, [&](auto id) { return one.isr.contains(id); });
            EXPECT_TRUE(
                table.add_partition({.partition = index++,
                                     .replicas = one.replicas,
                                     .isr = {one.isr.begin(), one.isr.end()},
                                     .adding = one.adding,
                                     .removing = one.removing,
                                     .leader = leader == one.replicas.end() ? -1 : *leader}));
        }
        view.kafka.partitions = std::move(table).build();
        view.now = now;
        view.kafka.taken = has_metadata ? std::optional(now - snapshot_age) : std::nullopt;
        view.metadata_fresh = std::chrono::seconds{24};
        for (auto& node : view.nodes) {
            node.heard = now;
            node.epoch = 7;
            node.clients_wait = clients_wait;
        }
        if (!down.empty()) {
            take_down(view, down);
        }
        return view;
    }

    Result<OrderState> obey(const Order& order) {
        if (node_of(order) == down) {
            return fail(ErrorKind::unreachable, "it is down");
        }
        if (const auto* const throttle = std::get_if<BrokerThrottleOrder>(&order)) {
            limits[throttle->broker] = throttle->rate;
            std::erase_if(limits, [](const auto& limit) { return limit.second == 0; });
        } else if (const auto* const lists = std::get_if<TopicThrottleOrder>(&order)) {
            senders = lists->topics.front().senders;
            takers = lists->topics.front().takers;
            longest_list = std::max({longest_list, senders.size(), takers.size()});
        } else if (const auto* const moving = std::get_if<MoveOrder>(&order)) {
            if (!refusal.empty()) {
                return fail(ErrorKind::refused, refusal);
            }
            if (std::ranges::count(moving->moves.front().to, cordoned) > 0) {
                return fail(ErrorKind::refused, "it is cordoned", "INVALID_REPLICA_ASSIGNMENT");
            }
            std::ranges::for_each(moving->moves, [this](const auto& move) { reassign(move); });
        }
        return OrderState::done;
    }

    void reassign(const PartitionMove& move) {
        auto& one = partitions.at(static_cast<std::size_t>(move.partition));
        if (move.to.empty()) {
            one.cancel(quorum);
            return;
        }
        one.submit(quorum, move.to);
        one.left = copy_takes;
        for (const auto id : one.adding) {
            moved_without_limit =
                moved_without_limit || limits.size() < 3 ||
                !("," + takers + ",").contains(fmt::format(",{}:{},", move.partition, id));
        }
    }

    void pass() {
        now += std::chrono::seconds{1};
        const auto moves = std::ranges::count_if(partitions, &Partition::is_running);
        most_at_once = std::max(most_at_once, static_cast<std::size_t>(moves));
        for (auto& one : partitions) {
            if (!one.is_running() || --one.left > 0) {
                continue;
            }
            for (const auto id : one.adding) {
                if (fmt::format("kafka-{}", id) != down) {
                    one.isr.insert(id);
                }
            }
            one.complete(quorum);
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

class MovingReplicas : public ::testing::Test, protected Stepped {
  protected:
    MovingCluster cluster;

    void begin(std::int64_t limit = 0, std::int64_t bytes = 2'000'000) {
        std::vector<PartitionMove> moves;
        for (int i = 0; i < std::ssize(cluster.partitions); ++i) {
            moves.push_back(
                {.topic = "t", .partition = i, .from = kBefore, .to = kAfter, .bytes = bytes});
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
        if (auto* const operation = book.worker()) {
            step = advance(*operation, runtime, now);
            for (const auto& order : step.orders) {
                const auto* const moving = std::get_if<MoveOrder>(&order);
                note_answer(
                    runtime, order, cluster.obey(order),
                    cluster.request_cost * (moving == nullptr ? 0 : std::ssize(moving->moves)));
            }
        } else {
            for (const auto& [id, order] : limits_left(book.all(), now)) {
                if (cluster.obey(order)) {
                    note_lifted(book.find_to_change(id)->moves, order);
                }
            }
        }
        cluster.pass();
    }
    bool run(int most = 200) {
        while (book.worker() != nullptr && most-- > 0) {
            tick();
        }
        return book.worker() == nullptr;
    }
    // Another coordinator goes on with what the journal has.
    void crash() {
        runtime = {};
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
            measure(second * kMebi);
        }
    }
    void measure(std::int64_t bytes) {
        Measures measures{.taken = cluster.now};
        for (const auto& [broker, topics] : step.written) {
            measures.written[broker].partitions["t"].assign(cluster.partitions.size(), bytes);
        }
        note_measures(runtime.moving, book.all().back().moves, std::move(measures));
    }
    void expect_no_limit() const {
        EXPECT_THAT(cluster.limits, ::testing::IsEmpty());
        EXPECT_EQ(cluster.senders + cluster.takers, "");
        EXPECT_THAT(book.all().back().moves.limited_brokers, ::testing::IsEmpty());
        EXPECT_FALSE(book.all().back().moves.limited_topics);
    }
};

}  // namespace ballast::coordinator::test::moving
