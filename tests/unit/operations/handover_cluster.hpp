#pragma once

#include <gmock/gmock.h>
#include <json/value.h>
#include <variant>

#include "common/base/json.hpp"
#include "coordinator/operations/advance.hpp"
#include "coordinator/operations/drains/draining.hpp"
#include "coordinator/operations/journal/operation_book.hpp"
#include "coordinator/operations/journal/operation_json.hpp"
#include "coordinator/operations/leaders/handover.hpp"
#include "coordinator/operations/leaders/replica_orders.hpp"
#include "tests/unit/operations/stepped.hpp"
#include "tests/unit/plan/clusters.hpp"

namespace ballast::coordinator::test {

// Three KRaft brokers with 90 partitions. The first member of an ISR leads.
struct HandoverCluster : Stepped {
    TopicOf topic{"orders", 2, {}};
    TopicOf original;
    std::array<int, 3> lives{};
    std::vector<long> led_at_stop;
    std::size_t largest_election = 0;
    SteadyTime now = SteadyTime{} + std::chrono::hours{1};
    ReorderWatch aftercare;
    DrainWatch drains;
    BusyTopics busy;
    bool is_stored = true;
    std::chrono::milliseconds clients_wait{10};
    std::string refusal;                            // of every reorder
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
            node.clients_wait = clients_wait;
            node.incarnation = std::to_string(lives.at(static_cast<std::size_t>(node.id)));
        }
        view.own.drained = drained_brokers(book);
        return view;
    }

    void obey(const Order& order) {
        const auto* const reorder = std::get_if<ReorderOrder>(&order);
        const auto* const election = std::get_if<ElectionOrder>(&order);
        if (reorder != nullptr && !refusal.empty()) {
            drains.failure = refusal;
            return;
        }
        note_answer(runtime, order, OrderState::accepted);
        auto moves = reorder != nullptr ? reorder->moves : std::vector<PartitionMove>();
        if (const auto* const moving = std::get_if<MoveOrder>(&order)) {
            moves = moving->moves;
        }
        for (const auto& move : moves) {
            auto& replicas = topic.partitions.at(static_cast<std::size_t>(move.partition)).first;
            EXPECT_TRUE(std::ranges::is_permutation(replicas, move.to)) << "data would move";
            replicas = move.to;
        }
        for (const auto& elected :
             election != nullptr ? election->partitions : std::vector<kafka::TopicPartitions>()) {
            largest_election = std::max(largest_election, elected.partitions.size());
            for (const auto number : elected.partitions) {
                auto& [replicas, isr] = topic.partitions.at(static_cast<std::size_t>(number));
                std::ranges::rotate(isr, std::ranges::find(isr, replicas.front()));
            }
        }
        if (std::holds_alternative<RestartOrder>(order)) {
            const int broker = node_of(order).back() - '0';
            led_at_stop.push_back(led_by(broker));
            ++lives.at(static_cast<std::size_t>(broker));
        }
    }

    void run(int seconds) {
        for (; seconds > 0; --seconds, now += std::chrono::seconds{1}) {
            const auto seen = view();
            const Situation situation{.view = seen, .epoch = 1, .now = now};
            auto orders = tend_drains(book, drains, situation, is_stored).orders;
            if (auto* const worker = book.worker(); worker != nullptr && acts(worker->state)) {
                step = advance(*worker, runtime, situation);
                std::ranges::move(step.orders, std::back_inserter(orders));
                note_traffic(runtime.leaders.handover, seen, step.traffic_wanted, busy);
                aftercare = {};
            } else if (operation().work.kind != OperationKind::drain) {
                runtime.rest();
                if (const auto restore =
                        restore_replica_orders(operation(), aftercare, situation)) {
                    orders.emplace_back(*restore);
                }
            }
            for (const auto& order : orders) {
                if (const int late = std::holds_alternative<RestartOrder>(order) ? 0 : delay();
                    late >= 0) {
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
        runtime = {};
        drains = {};
        aftercare = {};
    }
};

}  // namespace ballast::coordinator::test
