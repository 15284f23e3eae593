// Brings a cluster directory of any release to the form that 0.4.0 writes, so that other code reads
// only that form. Each step looks at the content and needs no format number, because a restore can
// bring old files back at any time.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "common/base/files.hpp"
#include "common/base/result.hpp"
#include "coordinator/state/cluster_folder.hpp"

namespace ballast {

// It writes nothing to a directory that is current. After a crash at any step, the same call
// completes the migration. Errors: io, timed_out.
Result<void> migrate_cluster_directory(const ClusterFolder& folder,
                                       FileCalls& calls = system_files());

// Returns the record of the applied declarations in its current form, or nothing if it has that
// form or is damaged. `declarations` is the text of their file, if there is one. Pure.
std::optional<std::string> migrated_record(std::string_view record,
                                           std::string_view declarations = {});

}  // namespace ballast
