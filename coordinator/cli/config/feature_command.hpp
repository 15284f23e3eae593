// `upgrade finalize` without ZooKeeper: feature levels rise one by one, and nobody restarts.
#pragma once

#include "common/document/document.hpp"
#include "coordinator/cli/client/cluster_choice.hpp"
#include "coordinator/cli/output/terminal.hpp"

namespace ballast::cli {

inline constexpr const char* kUpgradeIsFinal =
    "the upgrade is final: the cluster cannot return to an older minor version of Kafka\n";

struct FinalizeOptions {
    bool dry_run = false;
    bool eligible_leaders = false;
};

// To those of the document's Kafka. Can be repeated. Errors: refused, and as ask_any_broker().
Result<void> raise_features(const FinalizeOptions& options, const document::Document& present,
                            const ClusterChoice& choice, Terminal& terminal);

}  // namespace ballast::cli
