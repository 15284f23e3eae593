// The journal of a coordinator that moves to another machine goes there with that machine's
// archive.
#pragma once

#include <string>

#include "common/base/result.hpp"
#include "coordinator/state/cluster_folder.hpp"

namespace ballast {

// Keeps a copy in the cluster's folder here, where the coordinator had another address until now;
// asks that one for it. Errors: refused (an operation is under way there, or it does not answer).
Result<void> copy_journal(const ClusterFolder& folder, const std::string& address);

}  // namespace ballast
