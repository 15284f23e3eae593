// Certificate rotation on hosts. Each host makes its own keys, so the coordinator can only ask.
#pragma once

#include <string>
#include <vector>

#include "common/base/result.hpp"
#include "coordinator/state/cluster_folder.hpp"

namespace ballast {

// Asks the hosts of these nodes for new keys, which the current CA in `folder` then signs. Each
// call asks again. It is durable when it returns, does not wait for the hosts, and does not take
// lock_state(). Hosts follow pki/ca.crt and a new signing CA without being asked. Errors: refused
// (the host of a node has not joined), io.
Result<void> request_new_certificates(const ClusterFolder& folder,
                                      const std::vector<std::string>& nodes);

}  // namespace ballast
