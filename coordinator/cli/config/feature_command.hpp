// `upgrade finalize` without ZooKeeper: feature levels rise one by one, and nobody restarts.
#pragma once

#include <string>

#include "coordinator/cli/client/cluster_choice.hpp"
#include "coordinator/cli/frame/deadline.hpp"
#include "coordinator/cli/output/terminal.hpp"

namespace ballast::cli {

inline constexpr const char* kUpgradeIsFinal =
    "the upgrade is final: the cluster cannot return to an older minor version of Kafka\n";

struct FinalizeOptions {
    bool dry_run = false;
    bool eligible_leaders = false;
    std::string reason;
    Deadline deadline;
};

// Has the coordinator raise them, and waits for it even without --wait. Returns the exit code.
int finalize_features(const FinalizeOptions& options, const ClusterChoice& choice,
                      Terminal& terminal);

}  // namespace ballast::cli
