// The handlers of the requests that hosts send, and what they share with the operator's routes.
#pragma once

#include <string>

#include "coordinator/admin/admin_route.hpp"
#include "coordinator/platform/hosts/joined_hosts.hpp"

namespace ballast {

Result<AdminAnswer> get_join_authority(const AdminCluster& cluster, const AdminRequest& request);
Result<AdminAnswer> join_host(const AdminCluster& cluster, const AdminRequest& request);
Result<AdminAnswer> remove_host(const AdminCluster& cluster, const AdminRequest& request);
Result<AdminAnswer> pull_assignment(const AdminCluster& cluster, const AdminRequest& request);
Result<AdminAnswer> request_update(const AdminCluster& cluster, const AdminRequest& request);
Result<AdminAnswer> sign_for_host(const AdminCluster& cluster, const AdminRequest& request);

// The host that the body names, if the request has its certificate. Errors: refused, invalid, io.
Result<JoinedHost> calling_host(const ClusterFolder& folder, const http::Peer& peer,
                                const std::string& name);

// Errors: refused.
Result<void> check_runs_on_hosts(const ClusterFolder& folder);

// Identifies a CA certificate in PEM.
std::string authority_digest(const std::string& certificate);

// Checks the name, address and rack. Errors: invalid.
Result<void> check_host_identity(const JoinedHost& host);

}  // namespace ballast
