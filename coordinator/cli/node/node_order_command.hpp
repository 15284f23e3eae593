// `node stop`, `start`, `restart`, `hold` and `release`, for the commands that build on them.
#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <vector>

#include "coordinator/cli/client/cluster_choice.hpp"
#include "coordinator/cli/frame/command_table.hpp"
#include "coordinator/cli/output/terminal.hpp"

namespace ballast::cli {

struct NodeOrderOptions {
    std::string verb;  // stop, start, restart, hold or release
    std::vector<std::string> nodes;
    std::string reason;
    std::optional<std::chrono::milliseconds> force_after;
    bool wait = true;
    std::chrono::milliseconds timeout{0};
};

int run_node_order(const NodeOrderOptions& options, const ClusterChoice& choice,
                   Terminal& terminal);

// `--wait` of a command that also waits without it.
OptionSpec wait_by_default();

}  // namespace ballast::cli
