// scale zookeeper: more servers in the ensemble, or fewer.
#pragma once

#include "common/document/document.hpp"
#include "coordinator/cli/client/cluster_choice.hpp"
#include "coordinator/cli/output/terminal.hpp"
#include "coordinator/cli/scaling/scale_command.hpp"
#include "coordinator/state/cluster_folder.hpp"

namespace ballast::cli {

// `document`: the cluster's present one. The command's exit code; blocks.
int scale_zookeeper(const ScaleOptions& options, const ClusterChoice& choice,
                    const ClusterFolder& folder, const document::Document& document,
                    Terminal& terminal);

}  // namespace ballast::cli
