// Determines which health findings are consequences of others. Pure.
#pragma once

#include <cstddef>
#include <optional>
#include <span>
#include <vector>

#include "coordinator/model/cluster_view.hpp"
#include "coordinator/plan/finding.hpp"

namespace ballast::coordinator {

// Returns the index of each finding's cause, if it has one. A cause never has a cause itself.
// A finding that failed nodes explain only in part has none, so that it is not overlooked.
std::vector<std::optional<std::size_t>> find_causes(const ClusterView& view,
                                                    std::span<const Finding> findings);

}  // namespace ballast::coordinator
