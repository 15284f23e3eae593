// Certificate rotation on hosts. Each host makes its own keys, so the coordinator can only ask.
#pragma once

#include <string>
#include <vector>

#include "common/base/clock.hpp"
#include "common/base/result.hpp"
#include "coordinator/state/cluster_folder.hpp"

namespace ballast {

// Asks the hosts of these nodes for new keys, which the current CA in `folder` then signs. Each
// call asks again. It is durable when it returns, does not wait for the hosts, and does not take
// lock_state(). Hosts follow pki/ca.crt and a new signing CA without being asked. Errors: refused
// (the host of a node has not joined), io.
Result<void> request_new_certificates(const ClusterFolder& folder,
                                      const std::vector<std::string>& nodes);

// The names that the node's certificate needs with this configuration.
std::vector<std::string> certificate_names(const document::Document& document,
                                           const ClusterNode& node);

// Asks the node's host for a certificate that has the names of both the current configuration and
// `next`. A host that has not joined gets its certificates from bundles. Errors: timed_out until
// the host has installed it; refused if the host is silent or reports a problem; io.
Result<void> certify_new_names(const ClusterFolder& folder, const std::string& name,
                               const document::Document& next, WallTime now);

}  // namespace ballast
