// scale controllers: more of them on nodes of their own, or fewer.
#pragma once

#include "common/document/document.hpp"
#include "coordinator/cli/client/cluster_choice.hpp"
#include "coordinator/cli/output/terminal.hpp"
#include "coordinator/cli/scaling/scale_command.hpp"
#include "coordinator/state/cluster_folder.hpp"

namespace ballast::cli {

// `document`: the cluster's present one. The command's exit code; blocks.
int scale_controllers(const ScaleOptions& options, const ClusterChoice& choice,
                      const ClusterFolder& folder, const document::Document& document,
                      Terminal& terminal);

// `kind`: "add-votes" or "remove-votes". Likewise.
int change_votes(const char* kind, const std::vector<std::string>& nodes,
                 const ClusterChoice& choice, Terminal& terminal, const Deadline& deadline = {});

}  // namespace ballast::cli
