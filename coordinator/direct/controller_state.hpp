// What follows for a dedicated controller from its port and from the leader of the quorum. Pure.
#pragma once

#include "common/kafka/describe_quorum.hpp"
#include "coordinator/direct/controller_probes.hpp"

namespace ballast::coordinator {

// The leader lists a voter as in sync for seconds after its exit, so only progress counts. `first`
// was read after the question, and `later` is the same or a later answer. The result is empty while
// a further answer could decide it.
std::optional<Fetching> fetching_of(std::int32_t id, const kafka::QuorumDescription& first,
                                    const kafka::QuorumDescription& later);

struct ControllerState {
    std::string state = {};  // It is empty if nothing is known.
    std::string reason = {};
    std::string next_step = {};
};
// `expects_port` says that the port has been open, so that a refusal is not that of a firewall.
ControllerState controller_state(const PortReading& port, Fetching fetching, bool expects_port);

// Explains why a restart of this controller could not be proved.
std::string describe_unwatched(const std::string& name, const PortReading& port);

}  // namespace ballast::coordinator
