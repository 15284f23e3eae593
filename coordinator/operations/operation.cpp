#include "coordinator/operations/operation.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <utility>

#include "common/base/text.hpp"
#include "coordinator/operations/kinds.hpp"
#include "coordinator/operations/settings/new_settings.hpp"

namespace ballast::coordinator {
namespace {

using enum OperationState;
using enum OperationEvent;

constexpr std::array<OperationTransition, 21> kTransitions{{
    {running, pause, pausing},
    {running, cancel, cancelling},
    {running, lost, halted},
    {running, failed, cancelled},
    {running, complete, done},
    {pausing, resume, running},
    {pausing, cancel, cancelling},
    {pausing, idle, paused},
    {pausing, lost, halted},
    {pausing, failed, cancelled},
    {pausing, complete, done},
    {paused, resume, running},
    {paused, cancel, cancelled},
    {halted, resume, running},
    {halted, cancel, cancelled},
    {cancelling, idle, cancelled},
    {cancelling, lost, cancelled},
    {cancelling, failed, cancelled},
    {cancelling, complete, done},
    // Asked for again: nothing more to do, and no mistake.
    {pausing, pause, pausing},
    {cancelling, cancel, cancelling},
}};

constexpr std::array<std::string_view, 7> kStates{"RUNNING",    "PAUSING",   "PAUSED", "HALTED",
                                                  "CANCELLING", "CANCELLED", "DONE"};
constexpr std::array<std::string_view, 7> kEvents{"pause", "resume", "cancel",  "idle",
                                                  "lost",  "failed", "complete"};
constexpr std::array<std::string_view, 3> kTurns{"waiting", "in_hand", "done"};

}  // namespace

std::span<const OperationTransition> operation_transitions() {
    return kTransitions;
}

std::optional<OperationState> next_state(OperationState state, OperationEvent event) {
    const auto* const row = std::ranges::find_if(kTransitions, [&](const auto& transition) {
        return transition.from == state && transition.event == event;
    });
    return row == kTransitions.end() ? std::nullopt : std::optional(row->to);
}

bool is_over(OperationState state) {
    return state == done || state == cancelled;
}

bool acts(OperationState state) {
    return state == running || state == pausing || state == cancelling;
}

std::string_view to_string(OperationState state) {
    return kStates.at(static_cast<std::size_t>(state));
}

std::string_view to_string(OperationEvent event) {
    return kEvents.at(static_cast<std::size_t>(event));
}

std::string_view to_string(Turn turn) {
    return kTurns.at(static_cast<std::size_t>(turn));
}

std::optional<OperationState> parse_operation_state(std::string_view text) {
    const auto* const at = std::ranges::find(kStates, text);
    return at == kStates.end() ? std::nullopt
                               : std::optional(static_cast<OperationState>(at - kStates.begin()));
}

void Operation::tell(WallTime at, std::string text) {
    history.push_back({.at = at, .text = std::move(text)});
    if (history.size() > kHistory) {
        history.pop_front();
    }
}

bool holds_new_topics(const Operation& operation) {
    const auto* const stage = operation.staged ? operation.staged->current() : nullptr;
    return operation.rest.has_declarations && !is_over(operation.state) && stage != nullptr &&
           operation.staged->goal.role == Role::kafka && stage->name != "rebalance";
}

bool must_be_kept(const Operation& operation) {
    return !is_over(operation.state) || has_left_overrides(operation) ||
           (row_of(operation.work.kind).runs_in_background &&
            !operation.handover.reordered.empty());
}

void leave_out(Operation& operation, OperationNode& node, WallTime at, std::string why) {
    node.turn = Turn::done;
    node.note = std::move(why);
    if (node.began) {
        node.ended = at;
    }
    operation.tell(at, fmt::format("{} is skipped: {}", node.name, node.note));
}

PlannedRestarts planned_restarts(const Operation* operation) {
    // Who gives or takes replicas serves meanwhile: that he is down is no plan.
    if (operation == nullptr || !acts(operation->state) ||
        row_of(operation->work.kind).turns.loads_nodes) {
        return {};
    }
    PlannedRestarts planned{.operation = operation->id,
                            .does = row_of(operation->work.kind).turns.one,
                            .total = operation->nodes.size(),
                            .nodes = {},
                            .ends_jvms = row_of(operation->work.kind).turns.ends_jvm};
    auto place = static_cast<std::size_t>(
        std::ranges::count(operation->nodes, Turn::done, &OperationNode::turn));
    for (const auto& node : operation->nodes) {
        if (node.turn == Turn::in_hand) {
            planned.nodes[node.name] = ++place;
        }
    }
    return planned;
}

bool apply(Operation& operation, OperationEvent event, WallTime at, const std::string& message) {
    const auto next = next_state(operation.state, event);
    if (!next) {
        return false;
    }
    if (*next == operation.state) {
        return true;
    }
    operation.state = *next;
    operation.message = message;
    operation.code.clear();
    if (is_over(*next)) {
        operation.ended = at;
        for (auto& node : operation.nodes) {
            if (node.turn == Turn::in_hand) {
                node.turn = Turn::waiting;
                node.note = "it was still in progress when the operation ended";
            }
        }
    }
    operation.tell(at, message.empty() ? to_lower(to_string(*next))
                                       : to_lower(to_string(*next)) + ": " + message);
    return true;
}

}  // namespace ballast::coordinator
