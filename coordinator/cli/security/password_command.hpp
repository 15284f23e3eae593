// `ballast secrets rotate`.
#pragma once

#include "coordinator/cli/client/cluster_choice.hpp"
#include "coordinator/cli/frame/deadline.hpp"
#include "coordinator/cli/output/terminal.hpp"

namespace ballast::cli {

struct PasswordRotation {
    std::string reason = "ballast secrets rotate";
    bool allow_unavailable = false;
    Waiting waiting = {};
};

// Returns the exit code.
int rotate_inter_broker_password(const PasswordRotation& rotation, const ClusterChoice& choice,
                                 Terminal& terminal);

}  // namespace ballast::cli
