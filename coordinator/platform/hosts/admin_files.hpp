// A backup of a cluster on hosts has the layout of an admin host's cluster directory, wherever it
// is made. It can thus be restored on a workstation as well as on a joined host.
#pragma once

#include "common/base/clock.hpp"
#include "common/cluster/cluster_nodes.hpp"
#include "common/document/document.hpp"
#include "coordinator/state/state_files.hpp"

namespace ballast {

// Makes the configuration, the nodes, coordinator.json and hosts.yaml describe these members. Hosts
// are named after their files in hosts/, or else as in the previous hosts.yaml. Pure.
void describe_members(StateFiles& files, const document::Document& document,
                      const ClusterNodes& members);

// Reads the state on the coordinator's host, and adds an operator's certificate if the CA key is
// there. Errors: io, invalid.
Result<StateFiles> admin_files_of_host(const ClusterFolder& home, WallTime now);

// Returns the rack of each host that has one, by its address.
std::map<std::string, std::string> racks_of_hosts(const ClusterFolder& home);

// Returns those of an admin host's files that make an operator bundle.
StateFiles operator_files_in(StateFiles files);

}  // namespace ballast
