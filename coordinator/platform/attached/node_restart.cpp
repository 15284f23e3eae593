#include "coordinator/platform/attached/node_restart.hpp"

#include <fmt/format.h>
#include "common/agent_api/members.hpp"
#include "coordinator/operations/journal/operation_book.hpp"
#include "coordinator/operations/stalls.hpp"

namespace ballast::coordinator {

Presence controller_presence(const PortReading& port, Fetching fetching, bool has_left) {
    // A closed port is not that of a controller that still fetches.
    if ((port.state == PortState::refused && fetching != Fetching::yes) ||
        (port.state == PortState::unreachable && fetching == Fetching::no)) {
        return Presence::gone;
    }
    return port.is_open() && (fetching == Fetching::yes || !has_left) ? Presence::serves
                                                                      : Presence::unknown;
}
NodeRestart follow_restart(NodeRestart restart, const RestartObservation& seen) {
    // A command may return before the node's controlled shutdown has ended.
    constexpr std::chrono::minutes kLeaves{2};
    if (!restart.is_active) {
        return restart;
    }
    if (seen.presence == Presence::gone) {
        restart.incarnation = restart.command_id;
    }
    if (seen.exit_status.value_or(0) != 0) {
        restart.failure =
            fmt::format("the restart command exited with status {}", *seen.exit_status);
    } else if (!restart.has_left() && seen.since_exit >= kLeaves) {
        restart.failure = "the restart command has ended, but the node was not seen to stop";
    }
    restart.is_active = restart.failure.empty() && !(restart.has_left() && seen.since_exit &&
                                                     seen.presence == Presence::serves);
    return restart;
}

// A cancel that gave up waiting, or a lost journal, does not show that the command hangs.
RestartOwner owner_of(const std::string& command, const OperationBook& book, WallTime now,
                      SteadyTime::duration followed) {
    for (const auto& operation : book.all()) {
        const auto node = std::ranges::find(operation.nodes, command, &OperationNode::command_id);
        if (node == operation.nodes.end()) {
            continue;
        }
        if (!is_over(operation.state)) {
            return operation.state == OperationState::cancelling ? RestartOwner::is_cancelling
                                                                 : RestartOwner::waits;
        }
        const bool has_time =
            operation.code == kCancelIncomplete && followed < operation.progress_deadline &&
            now < node->began.value_or(operation.created) + operation.progress_deadline;
        return has_time ? RestartOwner::is_cancelling : RestartOwner::has_ended;
    }
    return RestartOwner::is_cancelling;
}

bool should_abandon(const NodeRestart& restart, RestartOwner owner, bool is_running,
                    SteadyTime::duration serving) {
    if (!restart.is_active || owner == RestartOwner::waits) {
        return false;
    }
    if (owner == RestartOwner::is_cancelling) {
        // While the node is down, the command may be about to start it.
        return is_running && serving >= std::chrono::minutes{1};
    }
    // A command that has succeeded may still make the node stop.
    return is_running || restart.has_left();
}

void members(auto& json, NodeRestart& restart) {
    json.required("command_id", restart.command_id);
    json.required("incarnation", restart.incarnation);
    json.required("pid", restart.process.pid);
    json.required("start_ticks", restart.process.start_ticks);
    json("active", restart.is_active);
    json.required("failure", restart.failure);
}

std::string restart_to_json(const NodeRestart& restart) {
    return to_json(agent_api::to_object(restart));
}

Result<NodeRestart> parse_restart(std::string_view text) {
    return agent_api::read_message<NodeRestart>(text);
}

}  // namespace ballast::coordinator
