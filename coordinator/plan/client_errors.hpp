// Turns what the brokers have refused or delayed into findings about applications. Pure.
#pragma once

#include <string>
#include <vector>

#include "common/agent_api/client_errors.hpp"
#include "coordinator/model/cluster_view.hpp"
#include "coordinator/plan/finding.hpp"

namespace ballast::coordinator {

// Null unless the node is a broker whose agent has just reported them.
const agent_api::ClientErrors* client_errors_of(const ClusterView& view, const NodeView& node);

// Names a counter on any broker: "Produce INVALID_TIMESTAMP", followed by its topic or listener.
std::string error_key(const agent_api::ClientError& error);

// Whether the writes that a topic's counter counts can have failed with this request's error.
bool counts_error(const agent_api::ClientError& of_topic, const agent_api::ClientError& of_request);

// CLIENT_ERRORS, LOGINS_FAILING and CLIENTS_THROTTLED.
std::vector<Finding> find_client_errors(const ClusterView& view);

}  // namespace ballast::coordinator
