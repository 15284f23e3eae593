// What other commands share with `node stop`, `start`, `restart`, `hold` and `release`.
#pragma once

#include "coordinator/cli/frame/command_table.hpp"

namespace ballast::cli {

// `--wait` of a command that also waits without it.
OptionSpec wait_by_default();

}  // namespace ballast::cli
