// The defaults that follow the number of brokers: replication factors and min.insync.replicas.
#pragma once

#include <optional>

#include "coordinator/cli/client/cluster_choice.hpp"
#include "coordinator/cli/output/terminal.hpp"

namespace ballast::cli {

// Prints what is left for the user to do after the number of brokers has changed the defaults.
void print_defaults_advice(const ClusterChoice& choice, Terminal& terminal);

// The document's default replication factor while Kafka would still apply an outdated one. Empty
// otherwise, and if the coordinator does not answer at once.
std::optional<int> pending_replication_factor(const ClusterChoice& choice);

}  // namespace ballast::cli
