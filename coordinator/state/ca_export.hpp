// Remembers whether the CA key has left the coordinator's host, as it does for `ballast backup`.
#pragma once

#include "common/base/result.hpp"
#include "coordinator/state/cluster_folder.hpp"

namespace ballast {

// Errors: io.
Result<void> record_ca_export(const ClusterFolder& folder);

// Whether this host has a CA key that was not exported from here. With host bundles, it has none.
bool has_unexported_ca(const ClusterFolder& folder);

}  // namespace ballast
