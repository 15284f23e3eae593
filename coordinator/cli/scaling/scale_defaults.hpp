// The defaults that follow the number of brokers: replication factors and min.insync.replicas.
#pragma once

#include "coordinator/cli/client/cluster_choice.hpp"
#include "coordinator/cli/output/terminal.hpp"

namespace ballast::cli {

// Prints what is left for the user to do after the number of brokers has changed the defaults.
void print_defaults_advice(const ClusterChoice& choice, Terminal& terminal);

}  // namespace ballast::cli
