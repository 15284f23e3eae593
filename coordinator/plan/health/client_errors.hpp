// Turns what the brokers have refused or delayed into findings about applications. Pure.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "common/agent_api/client_errors.hpp"
#include "common/agent_api/error_table.hpp"
#include "coordinator/model/cluster_view.hpp"
#include "coordinator/plan/finding.hpp"

namespace ballast::coordinator {

// Null unless the node is a broker whose agent has just reported them.
const agent_api::ClientErrors* client_errors_of(const ClusterView& view, const NodeView& node);

// The topic, the host of a failed login, or "User:bob for WRITE on orders". It can be empty.
std::string describe_detail(const agent_api::ClientError& error);

// Names a counter on any broker: "Produce INVALID_TIMESTAMP", followed by its detail or listener.
std::string error_key(const agent_api::ClientError& error);

// Whether the counter of a topic or of a rejection can have counted this request's error.
bool counts_error(const agent_api::ClientError& detail, const agent_api::ClientError& of_request);

// As classify_error(), but with what the broker's other counters tell.
agent_api::ErrorClass class_of(const agent_api::ClientError& error,
                               std::span<const agent_api::ClientError> all);

// CLIENT_ERRORS, LOGINS_FAILING and CLIENTS_THROTTLED.
std::vector<Finding> find_client_errors(const ClusterView& view);

}  // namespace ballast::coordinator
