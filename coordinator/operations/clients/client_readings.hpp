// Follows what the brokers report about their clients while a change is judged. Pure.
#pragma once

#include <span>
#include <string>

#include "common/agent_api/client_errors.hpp"
#include "coordinator/model/cluster_view.hpp"
#include "coordinator/operations/clients/client_check_state.hpp"

namespace ballast::coordinator {

std::span<const agent_api::ClientError> errors_of(const ClusterView& view, const NodeView& node);

// Takes the new readings. The JVMs of `restarted` have had the change from their first request on.
void take_client_readings(ClientWatch& watch, const ClusterView& view, SteadyTime now,
                          std::span<const std::string> restarted);

// That broker's new errors count against the change, and its usual writes are awaited.
void note_changed(ClientWatch::Broker& broker, SteadyTime now);

}  // namespace ballast::coordinator
