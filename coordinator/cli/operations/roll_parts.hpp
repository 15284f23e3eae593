// What `roll` shares with the upgrade of an attached cluster.
#pragma once

#include <json/value.h>

#include "coordinator/cli/client/cluster_choice.hpp"
#include "coordinator/contract/messages.hpp"
#include "coordinator/state/cluster_folder.hpp"

namespace ballast::cli {

inline constexpr const char* kAmbiguousCommand = "RESTART_COMMAND_AMBIGUOUS";

// POST /v1/plan. Errors: as ask().
Result<api::Plan> ask_roll_plan(const api::RollRequest& request, const ClusterChoice& choice);
int plan_exit_code(const api::Plan& plan);

// The coordinator checks the stored command. This checks a new one for the chosen nodes, which are
// all of the role if none is named. Errors: refused, and those of the files.
Result<void> check_restart_command(const ClusterFolder& folder,
                                   const std::vector<std::string>& command,
                                   const std::vector<std::string>& chosen, const std::string& role);

}  // namespace ballast::cli
