// The coordinator's list of revoked users. It lies beside the CA, so it is part of every backup, of
// a move to another host, and of the Secret NAME-ca in Kubernetes.
#pragma once

#include "common/base/files.hpp"
#include "common/base/result.hpp"
#include "common/cluster/revocations.hpp"
#include "coordinator/state/cluster_folder.hpp"

namespace ballast {

inline constexpr const char* kRevocationsPath = "pki/revocations.txt";

// A list that is missing or damaged counts as empty, because the nodes' copies fill it again.
Revocations read_revocations(const ClusterFolder& folder);

// The caller holds lock_state(). It is durable when it returns. Errors: io.
Result<void> write_revocations(const ClusterFolder& folder, const Revocations& list,
                               FileCalls& calls = system_files());

}  // namespace ballast
