// Logs and events from the nodes' agents over HTTPS.
#pragma once

#include <memory>

#include "common/base/result.hpp"
#include "coordinator/admin/support/log_source.hpp"
#include "coordinator/state/cluster_folder.hpp"

namespace ballast {

// `path`: what is asked for, "/v1/logs" or "/v1/events". Errors: not_found (the cluster has no
// certificates yet), invalid, io.
Result<std::unique_ptr<LogSource>> make_agent_log_source(const ClusterFolder& folder,
                                                         std::string path);

}  // namespace ballast
