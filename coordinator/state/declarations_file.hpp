// The declared topics, users, ACLs and quotas of a cluster, in its directory.
#pragma once

#include "common/base/files.hpp"
#include "common/base/result.hpp"
#include "coordinator/state/cluster_folder.hpp"

namespace ballast {

inline constexpr const char* kDeclarationsFile = "declarations.yaml";

// Nothing is declared if there is no file. Errors: invalid, io.
Result<document::Declarations> read_declarations(const ClusterFolder& folder);

// Durable when it returns. Errors: io.
Result<void> write_declarations(const ClusterFolder& folder, const document::Declarations& declared,
                                FileCalls& calls = system_files());

}  // namespace ballast
