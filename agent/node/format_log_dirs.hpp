// Without ZooKeeper a broker starts only on log directories that were formatted: made its own, with
// the ids of its cluster, itself and each directory.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "common/base/clock.hpp"
#include "common/base/files.hpp"
#include "common/base/result.hpp"
#include "common/cluster/node_identity.hpp"
#include "common/document/document.hpp"

namespace ballast::agent {

// Formats those that are not yet, the first one first: it has the metadata. At its quorum's birth a
// controller gets the list of all that vote, and the same identity however often this is done.
// Later it would be one that nobody knows, until it is taken for the lost one. Errors: refused
// (code NOT_FORMATTED: there are records, and no word of whose); io where no directory can be
// written.
Result<void> format_log_dirs(const std::vector<std::filesystem::path>& dirs,
                             const NodeIdentity& identity, const document::Document& document,
                             WallTime now, FileCalls& calls = system_files());

}  // namespace ballast::agent
