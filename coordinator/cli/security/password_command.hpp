// `ballast secrets rotate`.
#pragma once

#include "coordinator/cli/client/cluster_choice.hpp"
#include "coordinator/cli/frame/argument_reader.hpp"
#include "coordinator/cli/frame/deadline.hpp"
#include "coordinator/cli/output/terminal.hpp"

namespace ballast::cli {

// Returns the exit code.
Result<int> rotate_inter_broker_password(const Reader& read, const ClusterChoice& choice,
                                         Terminal& terminal);

}  // namespace ballast::cli
