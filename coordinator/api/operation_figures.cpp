#include "coordinator/api/operation_figures.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <string>

#include "coordinator/api/gauges.hpp"

namespace ballast::coordinator {
namespace {

constexpr std::array kStates{OperationState::running,    OperationState::pausing,
                             OperationState::paused,     OperationState::halted,
                             OperationState::cancelling, OperationState::cancelled,
                             OperationState::done};

double seconds(std::chrono::duration<double> time) {
    return time.count();
}

// Of the nodes that had their turn.
double longest_turn(const Operation& operation) {
    double longest = 0;
    for (const auto& node : operation.nodes) {
        if (node.began && node.ended) {
            longest = std::max(longest, seconds(*node.ended - *node.began));
        }
    }
    return longest;
}

void add_newest(prometheus::Registry& now, const Operation& operation, Moment moment) {
    const prometheus::Labels labels{{"operation", operation.id}};
    Gauges(now, "ballast_operation_seconds",
           "Duration of the most recent operation, or its elapsed time if it is still running")
        .add(labels, seconds(operation.ended.value_or(moment.wall) - operation.created));
    Gauges(now, "ballast_operation_longest_turn_seconds",
           "Longest time that one node of the most recent operation took from its stop until it "
           "had fully recovered")
        .add(labels, longest_turn(operation));
    Gauges(now, "ballast_operation_longest_client_wait_seconds",
           "Longest time that a canary record waited for its acknowledgment during the most recent "
           "operation")
        .add(labels, seconds(operation.longest_wait));
}

void add_progress(prometheus::Registry& now, const std::string& id, const Step& step) {
    Gauges nodes(now, "ballast_operation_nodes",
                 "Number of nodes in the active operation by phase");
    for (const auto phase : step.phases) {
        nodes.count({{"operation", id}, {"phase", std::string(to_string(phase))}});
    }
    Gauges waits(now, "ballast_operation_waits",
                 "Conditions that the active operation is waiting for, by code");
    for (const auto& wait : step.waits) {
        waits.count({{"operation", id}, {"code", wait.code}});
    }
}

}  // namespace

void add_operations(prometheus::Registry& now, const OperationBook& book, const Step& step,
                    Moment moment) {
    Gauges states(now, "ballast_operations", "Number of operations by state, among the last 100");
    for (const auto state : kStates) {
        // A halted drain continues by itself, and the alert's advice to resume could then end it.
        const auto counts = [state](const Operation& one) {
            return one.state == state && (state != OperationState::halted || is_in_foreground(one));
        };
        states.add({{"state", std::string(to_string(state))}},
                   static_cast<double>(std::ranges::count_if(book.all(), counts)));
    }
    if (!book.all().empty()) {
        add_newest(now, book.worker() == nullptr ? book.all().back() : *book.worker(), moment);
    }
    if (const auto* const active = book.active()) {
        add_progress(now, active->id, step);
    }
}

}  // namespace ballast::coordinator
