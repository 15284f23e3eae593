// What DrainKeeper and Aftercare do, and the invariants of drains and replica orders.
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <algorithm>

#include "common/base/bytes.hpp"
#include "coordinator/operations/journal/operation_json.hpp"
#include "coordinator/operations/leaders/replica_orders.hpp"
#include "tests/sim/operator/coordinator_model.hpp"

namespace ballast::sim::operators {

using namespace coordinator;

void ClusterModel::store_drains(const std::string& name, const std::string& record) {
    check_not_replaced();
    nodes_.at(name).drains = record;
    nodes_.at(name).drains_digest = sha256_hex(record);
}

void ClusterModel::elect_preferred(const std::vector<kafka::TopicPartitions>& only) {
    for (auto& [name, partitions] : topics_) {
        for (int number = 0; auto& partition : partitions) {
            const bool is_named = std::ranges::any_of(only, [&](const auto& topic) {
                return topic.topic == name && std::ranges::count(topic.partitions, number) > 0;
            });
            if (const int first = partition.replicas.front(); (is_named || only.empty()) &&
                                                              partition.isr.contains(first) &&
                                                              sessions_.contains(first)) {
                partition.leader = first;
            }
            ++number;
        }
    }
}

void ClusterModel::expect_orders(const std::vector<PartitionMove>& moves, bool are_known) {
    for (const auto& move : moves) {
        topics_.at(move.topic).at(static_cast<std::size_t>(move.partition)).original =
            are_known ? move.to : Partition::Ids();
    }
}

void ClusterModel::check_leaders(const std::set<std::int32_t>& drained) {
    const auto is_drained = [&](int id) { return drained.contains(id); };
    for (const auto& [name, partitions] : topics_) {
        for (const auto& partition : partitions) {
            require(std::ranges::all_of(partition.isr, is_drained) ||
                        (!is_drained(partition.leader) && !is_drained(partition.replicas.front())),
                    "leads_nothing",
                    fmt::format("{} has {} and the leader {}", name, partition.replicas,
                                partition.leader));
        }
    }
}

void ClusterModel::check_orders() {
    for (const auto& [name, partitions] : topics_) {
        for (const auto& partition : partitions) {
            require(partition.original.empty() || partition.original == partition.replicas,
                    "order_returns",
                    fmt::format("{} has {} instead of {}", name, partition.replicas,
                                partition.original));
        }
    }
}

ClusterView CoordinatorModel::current_view() const {
    auto view = cluster_.view();
    view.own.drained = drained_brokers(book());
    return view;
}

void CoordinatorModel::step_drains() {
    auto& copies = process_.copies;
    auto view = current_view();
    copies.refresh(book());
    while (const auto transfer = copies.next(view)) {
        if (!transfer->reads) {
            cluster_.store_drains(transfer->node, copies.record());
        } else if (setting_.plant != Plant::drain_records_unread) {
            const auto changed =
                copies.merge(cluster_.nodes().at(transfer->node).drains, process_.book, view.wall);
            for (const auto& id : changed.value()) {
                ++counts_["drain taken from the nodes"];
                keep(*book().find(id));
            }
        }
        crash_point();
        copies.note(*transfer, true, view);
    }
    view.own.drained = drained_brokers(book());
    for (const auto& other : book().all()) {
        if (!view.own.drained.empty() && is_in_foreground(other)) {
            ++counts_[fmt::format("seconds of a drain beside {}", to_string(other.work.kind))];
        }
    }
    const auto step =
        tend_drains(process_.book, process_.drains,
                    {.view = view, .now = view.now, .wall = view.wall}, copies.is_settled(view));
    for (const auto& order : step.orders) {
        const auto answer =
            random_.chance(5) ? fail(ErrorKind::timed_out, "it was lost") : send(order);
        if (!answer) {
            process_.drains.failure = answer.error().message;
        }
    }
    for (const auto& id : step.changed) {
        const auto& drain = *book().find(id);
        ++counts_[fmt::format("drain journaled as {} {}", to_string(drain.state), drain.code)];
        if (setting_.traces) {
            fmt::print("        {} is {} with {} orders: {}\n", id, to_string(drain.state),
                       drain.handover.reordered.size(), drain.message);
        }
        keep(drain);
    }
}

void CoordinatorModel::restore_orders_left() {
    for (const auto& known : book().all()) {
        if (known.handover.reordered.empty() || acts(known.state) || is_open_drain(known)) {
            process_.reorders.erase(known.id);
            continue;
        }
        const auto view = current_view();
        auto& operation = *process_.book.find_to_change(known.id);
        const auto before = operation;
        std::vector<ReorderOrder> orders;
        if (const auto restore =
                restore_replica_orders(operation, process_.reorders[known.id],
                                       {.view = view, .now = view.now, .wall = view.wall})) {
            orders.push_back(*restore);
        }
        leave_to_rebalance(orders, book().worker());
        keep_if_changed(before);
        for (const auto& order : orders) {
            (void)send(order);
        }
    }
}

// Only the journal has the orders that a rolling restart changes for a moment. A restore loses
// them, and a rebalance plans with what it finds.
void CoordinatorModel::excuse_handovers() {
    for (const auto& [number, text] : journal_) {
        if (const auto operation = read_operation(text).value(); !is_open_drain(operation)) {
            cluster_.expect_orders(operation.handover.reordered, false);
        }
    }
}

void CoordinatorModel::note_rebalance_end(const Operation& operation) {
    const bool is_done = operation.state == OperationState::done;
    if (operation.moves.all && is_over(operation.state) && (is_done || !operation.code.empty()) &&
        !is_over(read_operation(journal_.at(operation.number)).value().state)) {
        cluster_.expect_orders(*operation.moves.all, is_done);
    }
}

}  // namespace ballast::sim::operators
