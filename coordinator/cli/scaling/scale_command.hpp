// What `apply` and `diff` ask of `scale`, where a number of nodes is all that differs.
#pragma once

#include "common/base/result.hpp"
#include "coordinator/cli/client/cluster_choice.hpp"
#include "coordinator/cli/output/terminal.hpp"

namespace ballast::cli {

// Errors: why run_scale() would not begin.
Result<void> check_scale(const ScaleOptions& options, const ClusterChoice& choice);

}  // namespace ballast::cli
