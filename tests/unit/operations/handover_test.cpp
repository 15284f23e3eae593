// Leadership handover in rolls and drains, on a simulated KRaft cluster.
#include <gmock/gmock.h>
#include <json/value.h>
#include <random>
#include "common/base/json.hpp"
#include "coordinator/operations/draining.hpp"
#include "coordinator/operations/operation_book.hpp"
#include "coordinator/operations/operation_json.hpp"
#include "coordinator/operations/replica_orders.hpp"
#include "tests/unit/base/seed_count.hpp"
#include "tests/unit/plan/clusters.hpp"

namespace ballast::coordinator::test {
namespace {

// Three KRaft brokers with 90 partitions. The first member of an ISR leads.
struct HandoverCluster {
    TopicOf topic{"orders", 2, {}};
    TopicOf original;
    std::array<int, 3> lives{};
    std::vector<long> led_at_stop;
    std::size_t largest_election = 0;
    SteadyTime now = SteadyTime{} + std::chrono::hours{1};
    OperationBook book;
    Attention attention;
    ReorderWatch aftercare;
    std::function<int()> delay = [] { return 0; };  // of a request in seconds; below 0 it is lost
    std::multimap<SteadyTime, Order> in_flight;

    explicit HandoverCluster(OperationKind kind) {
        for (int i = 0; i < 90; ++i) {
            const std::vector replicas{i % 3, (i + 1) % 3, (i + 2) % 3};
            topic.partitions.emplace_back(replicas, replicas);
        }
        original = topic;
        OperationRequest request{.work = {.kind = kind}};
        if (kind == OperationKind::drain) {
            request.work.options.nodes = {"kafka-1"};
        }
        EXPECT_TRUE(book.begin(request, view(), {}));
    }

    Operation& operation() { return *book.find_to_change(book.all().front().id); }
    long led_by(int broker) const {
        return std::ranges::count_if(topic.partitions,
                                     [&](const auto& one) { return one.second.front() == broker; });
    }
    bool has_original_orders() const {
        return std::ranges::equal(
            topic.partitions, original.partitions,
            [](const auto& one, const auto& other) { return one.first == other.first; });
    }
    void steer(OperationEvent event) { (void)book.steer(operation().id, event, "test", {}); }

    ClusterView view() const {
        auto view = quorum_of(3, 3, {topic});
        view.kafka.quorum.taken = view.kafka.taken = view.now = now;
        for (auto& node : view.nodes) {
            node.heard = now;
            node.epoch = 1;
            node.clients_wait = std::chrono::milliseconds{10};
            node.incarnation = std::to_string(lives.at(static_cast<std::size_t>(node.id)));
        }
        return view;
    }

    void obey(const Order& order) {
        for (const auto& move : order.moves) {
            auto& replicas = topic.partitions.at(static_cast<std::size_t>(move.partition)).first;
            EXPECT_TRUE(std::ranges::is_permutation(replicas, move.to)) << "data would move";
            replicas = move.to;
        }
        for (const auto& elected : order.partitions) {
            largest_election = std::max(largest_election, elected.partitions.size());
            for (const auto number : elected.partitions) {
                auto& [replicas, isr] = topic.partitions.at(static_cast<std::size_t>(number));
                std::ranges::rotate(isr, std::ranges::find(isr, replicas.front()));
            }
        }
        if (order.kind == OrderKind::restart) {
            const int broker = order.node.back() - '0';
            led_at_stop.push_back(led_by(broker));
            ++lives.at(static_cast<std::size_t>(broker));
        }
    }

    void run(int seconds) {
        for (; seconds > 0; --seconds, now += std::chrono::seconds{1}) {
            const auto seen = view();
            const Situation situation{.view = seen, .epoch = 1, .now = now};
            auto orders = advance(operation(), attention, situation).orders;
            if (acts(operation().state)) {
                aftercare = {};
            } else {
                attention.rest();
                restore_replica_orders(operation(), aftercare, situation, orders);
            }
            for (const auto& order : orders) {
                if (const int late = order.kind == OrderKind::restart ? 0 : delay(); late >= 0) {
                    in_flight.emplace(now + std::chrono::seconds{late}, order);
                }
            }
            while (!in_flight.empty() && in_flight.begin()->first <= now) {
                obey(in_flight.extract(in_flight.begin()).mapped());
            }
        }
    }

    void restart_coordinator() {
        operation() = read_operation(to_json(to_json_value(operation()))).value();
        attention = {};
        aftercare = {};
    }
};

TEST(Handover, ARollStopsBrokersThatLeadNothing) {
    HandoverCluster cluster(OperationKind::roll);
    cluster.run(100);
    EXPECT_EQ(cluster.operation().state, OperationState::done);
    EXPECT_THAT(cluster.led_at_stop, ::testing::ElementsAre(0, 0, 0));
    EXPECT_LE(cluster.largest_election, 20U);
    EXPECT_EQ(cluster.topic.partitions, cluster.original.partitions);
    EXPECT_TRUE(cluster.operation().handover.reordered.empty());
}

TEST(Handover, RefusedRequestsDoNotHoldUpARoll) {
    HandoverCluster cluster(OperationKind::roll);
    cluster.delay = [] { return -1; };
    cluster.run(60);
    EXPECT_THAT(cluster.led_at_stop, ::testing::ElementsAre(30, 30, 30));
}

TEST(Handover, ADrainLastsUntilItIsResumedOrCancelled) {
    for (const auto event : {OperationEvent::resume, OperationEvent::cancel}) {
        HandoverCluster cluster(OperationKind::drain);
        cluster.run(20);
        cluster.restart_coordinator();
        cluster.run(200);
        EXPECT_EQ(cluster.operation().code, kDrained);
        EXPECT_EQ(cluster.led_by(1), 0);
        EXPECT_THAT(cluster.topic.partitions[1].first, ::testing::ElementsAre(2, 0, 1));
        EXPECT_THAT(
            cluster.book.begin({.supersede = true}, cluster.view(), {}).error().error.message,
            ::testing::HasSubstr("ballast node undrain kafka-1"));
        cluster.steer(event);
        cluster.run(20);
        EXPECT_TRUE(is_over(cluster.operation().state));
        EXPECT_EQ(cluster.topic.partitions, cluster.original.partitions);
    }
}

TEST(Handover, ADrainNamesWhatCannotMoveAndKeepsOtherPeoplesReassignments) {
    HandoverCluster cluster(OperationKind::drain);
    cluster.topic.partitions[4].second = {1};
    cluster.run(20);
    EXPECT_THAT(cluster.operation().message, ::testing::HasSubstr("orders-4"));
    cluster.topic.partitions[1] = {{0, 2}, {0, 2}};
    cluster.steer(OperationEvent::resume);
    cluster.run(100);
    EXPECT_THAT(cluster.topic.partitions[1].first, ::testing::ElementsAre(0, 2));
    EXPECT_TRUE(cluster.operation().handover.reordered.empty());
}

TEST(Handover, OrdersAreRestoredAfterCrashesCancelsAndLostOrLateRequests) {
    for (unsigned seed = 0; seed < seed_count(400); ++seed) {
        std::mt19937 random(seed);
        HandoverCluster cluster(seed % 2 == 0 ? OperationKind::roll : OperationKind::drain);
        cluster.delay = [&] {
            return random() % 4 != 0 ? 0 : static_cast<int>(random() % 40) - 15;
        };
        for (int fault = 0; fault < 6; ++fault) {
            cluster.run(static_cast<int>(random() % 6));
            if (random() % 2 == 0) {
                cluster.restart_coordinator();
            } else {
                cluster.steer(random() % 2 == 0 ? OperationEvent::pause : OperationEvent::resume);
            }
        }
        cluster.steer(OperationEvent::cancel);
        cluster.run(200);
        ASSERT_TRUE(is_over(cluster.operation().state)) << seed;
        ASSERT_TRUE(cluster.has_original_orders()) << seed;
        ASSERT_TRUE(cluster.operation().handover.reordered.empty()) << seed;
    }
}

}  // namespace

}  // namespace ballast::coordinator::test
