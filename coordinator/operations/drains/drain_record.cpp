#include "coordinator/operations/drains/drain_record.hpp"

#include <algorithm>
#include <ranges>
#include <utility>

#include "common/base/text.hpp"

namespace ballast::coordinator {
namespace {

DrainPhase phase_of_drain(const Operation& operation) {
    if (is_over(operation.state)) {
        return DrainPhase::ended;
    }
    if (operation.state == OperationState::cancelling) {
        return DrainPhase::restoring;
    }
    // Resuming a complete drain clears its code.
    return !operation.handover.is_drained ? DrainPhase::draining
           : operation.code == kDrained   ? DrainPhase::drained
                                          : DrainPhase::restoring;
}

std::pair<OperationState, const char*> state_and_code(const DrainState& drain) {
    using enum OperationState;
    if (drain.phase == DrainPhase::ended) {
        return {drain.is_cancelled ? cancelled : done, drain.has_problem ? kOrderNotRestored : ""};
    }
    if (drain.phase == DrainPhase::drained) {
        return {paused, kDrained};
    }
    if (drain.is_cancelled || drain.is_paused) {
        return {drain.is_cancelled ? cancelling : paused, ""};
    }
    return drain.has_problem ? std::pair(halted, kDrainIncomplete) : std::pair(running, "");
}

}  // namespace

DrainState drain_state_of(const Operation& operation) {
    using enum OperationState;
    const auto state = operation.state;
    DrainState drain{.id = operation.id,
                     .phase = phase_of_drain(operation),
                     .is_cancelled = state == cancelling || state == cancelled,
                     .has_problem = state == halted || operation.code == kOrderNotRestored,
                     .message = operation.message,
                     .revision = operation.handover.revision};
    drain.is_paused = (state == pausing || state == paused) && drain.phase != DrainPhase::drained;
    for (const auto& node : operation.nodes) {
        // The names have the IDs, even of brokers that a restored coordinator does not know.
        if (const auto id = parse_integer(node.name.substr(node.name.rfind('-') + 1));
            id && node.note.empty()) {
            drain.brokers[static_cast<std::int32_t>(*id)] = node.name;
            drain.has_problem = drain.has_problem ||
                                (drain.phase == DrainPhase::drained && node.turn == Turn::waiting);
        }
    }
    return drain;
}

Drain drain_of(const Operation& operation) {
    return {drain_state_of(operation), operation.handover.reordered};
}

void store_drain(Drain drain, Operation& operation, WallTime now) {
    for (auto& node : operation.nodes) {
        if (node.note.empty() &&
            std::ranges::count(std::views::values(drain.brokers), node.name) == 0) {
            leave_out(operation, node, now, "it is no longer part of the cluster");
        } else if (node.note.empty() && drain.phase == DrainPhase::drained) {
            node.turn = drain.has_problem ? Turn::waiting : Turn::done;
        }
    }
    const auto [state, code] = state_and_code(drain);
    if (std::exchange(operation.state, state) != state) {
        operation.tell(now, !drain.message.empty() ? drain.message
                            : is_over(state)       ? "the brokers can lead partitions again"
                                                   : to_lower(to_string(state)));
        operation.ended = is_over(state) ? std::optional(now) : std::nullopt;
    }
    operation.code = code;
    operation.message = std::move(drain.message);
    operation.handover = {
        .reordered = std::move(drain.orders),
        .is_drained = operation.handover.is_drained || drain.phase == DrainPhase::drained,
        .revision = drain.revision};
}

}  // namespace ballast::coordinator
