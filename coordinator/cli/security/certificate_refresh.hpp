// The CA certificates and the operator certificate on a workstation, whose cluster directory is not
// the coordinator's.
#pragma once

#include "common/base/files.hpp"
#include "common/base/result.hpp"
#include "common/tls/authority.hpp"
#include "coordinator/cli/client/cluster_choice.hpp"
#include "coordinator/state/cluster_folder.hpp"

namespace ballast::cli {

// Fetches the trusted CAs, and a certificate for a new key if the operator's expires soon, is
// revoked, or another CA signs now. True if it fetched a certificate. Errors: those of
// call_admin(), io.
Result<bool> refresh_workstation(const ClusterChoice& choice, const ClusterFolder& folder,
                                 bool is_revoked = false);

// After a crash, finish_operator_pair() leaves either the old pair or the new one. Errors: io.
Result<void> replace_operator_pair(const ClusterFolder& folder, const tls::Credentials& pair,
                                   FileCalls& calls = system_files());
Result<void> finish_operator_pair(const ClusterFolder& folder, FileCalls& calls = system_files());

}  // namespace ballast::cli
