// The folder of a cluster whose nodes somebody else starts, in pods or on machines of their own, as
// `ballast up` makes it for those of this machine: so all commands work there, too.
#pragma once

#include <string>
#include <vector>

#include "common/base/result.hpp"
#include "common/cluster/cluster_nodes.hpp"
#include "common/document/document.hpp"
#include "coordinator/state/cluster_folder.hpp"

namespace ballast {

std::vector<NodeIdentity> node_identities(const ClusterNodes& cluster);

// Its document, record and nodes; folders of nodes that are no more go. Durable when it returns.
// Errors: io, invalid.
Result<void> write_placed_cluster(const ClusterFolder& folder, const document::Document& document,
                                  const ClusterNodes& cluster);

// Makes the keys, certificates and passwords that are missing, or end soon, and the coordinator's
// folder. Errors: as ensure_certificates().
// The certificates also have the names of `planned`, listeners that the cluster is about to get.
Result<void> make_credentials(const ClusterFolder& folder, const ClusterNodes& cluster,
                              const std::vector<document::Listener>& planned = {});

}  // namespace ballast
