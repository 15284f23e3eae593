// The defaults that follow the number of brokers: replication factors and min.insync.replicas.
#pragma once

#include <optional>

#include "coordinator/cli/client/cluster_choice.hpp"
#include "coordinator/cli/frame/deadline.hpp"
#include "coordinator/cli/output/terminal.hpp"
#include "coordinator/state/cluster_folder.hpp"

namespace ballast::cli {

// After scaling to `brokers`: restarts the nodes that have the old defaults, if that is safe, and
// prints what is left for the user to do. Returns the exit code.
int update_defaults(int brokers, const ClusterFolder& folder, const Deadline& deadline,
                    Terminal& terminal);

// The document's default replication factor while Kafka would still apply an outdated one. Empty
// otherwise, and if the coordinator does not answer at once.
std::optional<int> pending_replication_factor(const ClusterChoice& choice);

}  // namespace ballast::cli
