// Gives the list of revoked users to the nodes. A node's list is read before it is replaced, so a
// cluster directory that has lost its list, or comes from a backup, gets the revocations back.
// These functions block, and the caller must not hold lock_state().
#pragma once

#include <chrono>
#include <vector>

#include "common/base/result.hpp"
#include "common/cluster/node_identity.hpp"
#include "coordinator/admin/admin_cluster.hpp"
#include "coordinator/plan/health/revocation_proofs.hpp"

namespace ballast {

// Entries that have expired leave the list. A failure does not keep the list from the other nodes.
// Errors: those of absorb_revocations(), and the first of a node.
Result<void> deliver_revocations(const AdminCluster& cluster,
                                 const std::vector<NodeIdentity>& nodes);

// Such a listener also accepts the certificates of operators.
bool has_mtls_listener(const AdminCluster& cluster);

// Asks the brokers that `progress` awaits. Its first call must follow the change.
void follow_metadata(const AdminCluster& cluster, const std::vector<RevocationProof>& proofs,
                     MetadataProgress& progress);

// Delivers the list to all nodes. Returns the brokers that do not enforce it, as soon as waiting
// cannot help any of them, or after `limit`.
std::vector<Unenforced> enforce_revocations(const AdminCluster& cluster,
                                            std::chrono::milliseconds limit);

}  // namespace ballast
