// `upgrade finalize` without ZooKeeper: feature levels rise one by one, and nobody restarts.
#pragma once

#include <string>

#include "coordinator/cli/client/cluster_choice.hpp"
#include "coordinator/cli/frame/deadline.hpp"
#include "coordinator/cli/output/terminal.hpp"

namespace ballast::cli {

inline constexpr const char* kUpgradeIsFinal =
    "the upgrade is final: the cluster cannot return to an older minor version of Kafka\n";

inline constexpr const char* kNoDowngrade =
    "Kafka cannot be downgraded to an older minor version afterwards.";

struct FinalizeOptions {
    bool dry_run = false;
    bool eligible_leaders = false;
    std::string reason;
    bool yes = false;
    Waiting waiting;
};

// Has the coordinator raise them. Returns the exit code.
int finalize_features(const FinalizeOptions& options, const ClusterChoice& choice,
                      Terminal& terminal);

}  // namespace ballast::cli
