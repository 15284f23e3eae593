// The cluster's document on its way to the nodes that run.
#pragma once

#include "coordinator/state/cluster_folder.hpp"

namespace ballast::cli {

// They take it at their next start. Whoever does not hear it runs by its own until an `apply`.
void offer_document(const ClusterFolder& folder);

}  // namespace ballast::cli
