// `ballast secrets rotate`.
#pragma once

#include "coordinator/cli/client/cluster_choice.hpp"
#include "coordinator/cli/frame/deadline.hpp"
#include "coordinator/cli/output/terminal.hpp"

namespace ballast::cli {

// Follows the operation to its end, and returns the exit code.
int rotate_inter_broker_password(bool allow_unavailable, const Deadline& deadline,
                                 const ClusterChoice& choice, Terminal& terminal);

}  // namespace ballast::cli
