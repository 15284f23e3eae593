// The part of `ballast update` that restarts the outdated services of this host. Both functions
// block, and print what they have restarted. Errors: refused, timed_out, not_found, io.
#pragma once

#include <chrono>

#include "common/base/result.hpp"
#include "coordinator/cli/output/terminal.hpp"
#include "coordinator/host/service/host_join.hpp"
#include "coordinator/state/cluster_folder.hpp"

namespace ballast::cli {

inline constexpr std::chrono::seconds kServiceRestarts{60};

// For a local or an attached cluster.
Result<void> update_local_coordinator(const ClusterFolder& folder, bool allows_downgrade,
                                      Terminal& terminal);
Result<void> update_this_host(const JoinOutcome& site, Terminal& terminal);

}  // namespace ballast::cli
