// Renews the certificates whose files the coordinator has, and hands them to pods and hosts.
#pragma once

#include <string>
#include <vector>

#include "common/base/clock.hpp"
#include "common/base/result.hpp"
#include "coordinator/admin/admin_cluster.hpp"

namespace ballast {

// Renews those of the operator and the nodes that are due, and returns their names. Joined hosts
// ask for their own. One that cannot be renewed does not hold up the others, and its owner warns
// of the expiry. Errors: those of saving the secrets, which a later call of save_secrets() repeats.
Result<std::vector<std::string>> renew_due_certificates(const AdminCluster& cluster, WallTime now);

// Returns the current certificate of a node in a pod, or a short-lived one for a joined host whose
// last certificate has expired. Neither can log in with an expired one, so anyone may ask: a
// certificate is public, and of no use without its key. It stores nothing. Errors: not_found,
// refused, and those of load_authority().
Result<std::string> renewed_certificate(const AdminCluster& cluster, const std::string& name,
                                        WallTime now);

}  // namespace ballast
