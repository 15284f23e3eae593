#include "coordinator/direct/controller_state.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "common/cluster/node_state.hpp"

namespace ballast::coordinator {
namespace {

const kafka::QuorumReplica* voter_in(const kafka::QuorumDescription& quorum, std::int32_t id) {
    const auto found = std::ranges::find(quorum.voters, id, &kafka::QuorumReplica::id);
    return found == quorum.voters.end() ? nullptr : &*found;
}

}  // namespace

std::optional<Fetching> fetching_of(std::int32_t id, const kafka::QuorumDescription& first,
                                    const kafka::QuorumDescription& later) {
    // The leader's own entry has its clock, which says nothing about that of another leader.
    const auto* const clock = voter_in(first, first.leader);
    const auto* const voter = voter_in(later, id);
    if (clock == nullptr || voter == nullptr || first.leader_epoch != later.leader_epoch) {
        return Fetching::unknown;
    }
    if (voter->caught_up >= clock->caught_up) {
        return Fetching::yes;
    }
    return kafka::follows(*voter, *clock) ? std::nullopt : std::optional(Fetching::no);
}

ControllerState controller_state(const PortReading& port, Fetching fetching, bool expects_port) {
    const bool has_closed = port.state == PortState::refused && expects_port;
    if (fetching == Fetching::yes && has_closed) {
        return {node_state::kStarting, "its port does not accept connections yet",
                "wait until it has started"};
    }
    if (fetching == Fetching::yes ||
        (fetching == Fetching::unknown && port.state == PortState::answers)) {
        return {node_state::kServing};
    }
    if (fetching == Fetching::no && (port.is_open() || port.state == PortState::hangs)) {
        return {node_state::kStarting, "it runs, but is not in sync with the active controller",
                "if this persists, check its log"};
    }
    if (fetching == Fetching::no || has_closed) {
        return {node_state::kStopped,
                has_closed ? "its port refuses connections"
                           : "it does not fetch from the active controller",
                "start the controller"};
    }
    return {};
}

std::string describe_unwatched(const std::string& name, const PortReading& port) {
    return fmt::format(
        "only the port of {} can show that it has restarted, but {}; give its address with "
        "`ballast attach NAME --controllers ID@HOST:PORT`, or leave out the controllers with "
        "--role kafka",
        name, port.problem);
}

}  // namespace ballast::coordinator
