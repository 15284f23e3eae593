// `ballast upgrade` for an attached cluster: a roll in which the user's command switches the
// version.
#pragma once

#include "coordinator/cli/frame/command.hpp"

namespace ballast::cli {

// Returns the exit code.
Result<int> upgrade_attached(const Reader& read, const ClusterChoice& choice, Terminal& terminal);

}  // namespace ballast::cli
