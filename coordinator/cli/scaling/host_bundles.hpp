// Hosts that have not joined the coordinator add and remove nodes by installing bundles.
#pragma once

#include <json/value.h>

#include <filesystem>

#include "common/base/result.hpp"
#include "coordinator/cli/frame/argument_reader.hpp"
#include "coordinator/cli/frame/command_table.hpp"
#include "coordinator/cli/output/terminal.hpp"
#include "coordinator/contract/messages.hpp"
#include "coordinator/state/cluster_folder.hpp"

namespace ballast::cli {

// Where new nodes go.
struct Placement {
    std::filesystem::path hosts;     // hosts.yaml for bundles; empty: as it is
    std::filesystem::path archives;  // the directory for bundles; empty: the current one
    std::vector<std::string> on;     // NODE=HOST, for hosts that have joined
};
OptionSpec archives_option();
OptionSpec on_host_option();
Placement read_placement(const Reader& read);

// Returns `on` for a request. Errors: invalid, not_found (the hosts file).
Result<api::Maybe<api::TextMap>> chosen_hosts(const Placement& placement);

// Errors: refused, if the plan's cluster would ignore an option of the placement.
Result<void> check_placement(const Placement& placement, const api::StagedPlan& plan);
bool needs_bundles(const api::StagedPlan& plan);
// Such a plan refuses --no-wait.
inline constexpr const char* kWritesBundles =
    "this command writes the host bundles as the operation proceeds";

// Writes and lists the bundles for the members of a plan's goal, or for the present members if
// the goal is null. Errors: as prepare_machines().
Result<void> write_bundles(const std::optional<api::Goal>& goal, const Placement& placement,
                           const ClusterFolder& folder, Terminal& terminal);
// Both do nothing unless the plan needs bundles and adds, or removes, nodes.
Result<void> write_bundles_to_add(const api::StagedPlan& plan, const Placement& placement,
                                  const ClusterFolder& folder, Terminal& terminal);
Result<void> write_bundles_to_remove(const api::StagedPlan& plan, const Placement& placement,
                                     const ClusterFolder& folder, Terminal& terminal);

}  // namespace ballast::cli
