// What `ballast backup` and `ballast restore` share.
#pragma once

#include <string>
#include <string_view>

#include "common/base/result.hpp"
#include "coordinator/cli/frame/argument_reader.hpp"
#include "coordinator/state/cluster_folder.hpp"

namespace ballast::cli {

OptionSpec passphrase_file_option(std::string_view help);
OptionSpec unencrypted_option();

// That file without its final line break; empty without the option. Errors: not_found, io, invalid.
Result<std::string> read_passphrase(const Reader& read);

// Likewise, for a new backup. Errors also: invalid (too short, or given with --unencrypted).
Result<std::string> read_new_passphrase(const Reader& read);

// In Kubernetes the directory is a copy that the coordinator's pod rebuilds at every start.
// Errors: refused (RUNS_IN_KUBERNETES), with the kubectl command to use instead.
Result<void> check_not_in_kubernetes(const ClusterFolder& folder, bool restores);

}  // namespace ballast::cli
