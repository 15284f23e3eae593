// The effects of a change of the cluster configuration, however it arrives. Pure.
#pragma once

#include <string>

#include "coordinator/guard/effect.hpp"
#include "coordinator/plan/changes/document_change.hpp"

namespace ballast::coordinator {

// These follow from the two configurations and the cluster's partitions.
guard::Effects effects_of(const DocumentChange& change);

// Says in one sentence what cannot be undone. It is empty if everything can.
std::string irreversible_step(const DocumentChange& change);

}  // namespace ballast::coordinator
