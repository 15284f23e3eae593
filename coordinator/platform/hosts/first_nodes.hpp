// A cluster that `ballast init` has created has no nodes until enough hosts have joined.
#pragma once

#include "common/document/document.hpp"
#include "coordinator/platform/hosts/joined_hosts.hpp"

namespace ballast {

// In the cluster directory. It has the number of hosts to wait for.
inline constexpr const char* kExpectedHosts = "expected-hosts";

// A host runs at most one node of each role.
int fewest_hosts(const document::Document& document);
// Returns 0 once the nodes are placed, and for a cluster that was installed from bundles.
int expected_hosts(const ClusterFolder& folder);

// A host that joins before that must be able to run a broker. Errors: refused.
Result<void> check_first_host(const ClusterFolder& folder, const JoinedHost& host);

// Places and starts all nodes if enough hosts have joined, and returns whether it did. It can be
// repeated after a crash.
Result<bool> place_first_nodes(const ClusterFolder& folder, WallTime now);

}  // namespace ballast
