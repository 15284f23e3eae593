// Adds the gate's verdict to the preview of an operation, so that the start of the operation is
// refused only for what the preview has shown. Nothing here changes anything.
#pragma once

#include <string>

#include "common/http/message.hpp"
#include "coordinator/preview/preview.hpp"
#include "coordinator/reconcile/gate/configuration_gate.hpp"

namespace ballast::coordinator {

OperationRequest asked_by(const http::Peer& peer, Work work);

void add_refusal(const Refusal& refusal, Preview& preview);

// Adds what keeps any operation of this kind from starting, and names the cluster if the preview
// has no other object. `body` is the JSON of the request.
void add_obstacles(const GateParts& parts, const OperationRequest& wanted, const std::string& body,
                   Preview& preview);

// Adds why the nodes cannot take their turns, unless the preview is already refused or empty.
void add_unsafe_turns(const GateParts& parts, const OperationRequest& wanted, Preview& preview);

// Adds to each loss of a setting how much it can reach.
boost::asio::awaitable<guard::Effects> with_amounts(GateParts& parts, guard::Effects effects);

// Adds all refusals of the plan's settings that remain after the consents that the preview names.
boost::asio::awaitable<void> add_verdict_on_settings(GateParts& parts, const ChangePlan& plan,
                                                     OperationRequest request, Asker asker,
                                                     Preview& preview);

}  // namespace ballast::coordinator
