// The cluster's folder in the coordinator's pod, as `ballast up` makes it on a laptop: so all
// commands work there, too.
#pragma once

#include <string>

#include "common/base/result.hpp"
#include "coordinator/platform/kubernetes/cluster_files.hpp"
#include "coordinator/state/cluster_folder.hpp"

namespace ballast::coordinator {

// All but keys, and what comes with them (cluster_secrets.hpp). Durable when it returns. Errors:
// io, invalid.
Result<void> write_pod_folder(const ClusterFolder& folder, const ClusterFiles& files,
                              const std::string& name_space);

}  // namespace ballast::coordinator
