// The only decision whether a command may act without the coordinator.
#pragma once

#include <optional>

#include "common/base/result.hpp"
#include "coordinator/cli/client/cluster_choice.hpp"
#include "coordinator/cli/output/terminal.hpp"
#include "coordinator/state/cluster_folder.hpp"

namespace ballast::cli {

// Returns the reason if the coordinator does not answer at all: the cluster has none, nothing of it
// listens on its port, or its host takes no connection. A coordinator that refuses, or is busy,
// slow or frozen, is not absent. Neither is one whose token this host cannot read. Blocks.
std::optional<Error> coordinator_absence(const ClusterFolder& folder);

// Tells the user that the command acts without the coordinator. `absence` is the reason.
void say_acting_directly(Terminal& terminal, const Error& absence);

// A value for ClusterChoice::on_acting_directly that says so only once. `terminal` outlives it.
OnActingDirectly say_acting_directly_once(Terminal& terminal);

}  // namespace ballast::cli
