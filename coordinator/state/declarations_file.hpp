// The declared topics, users, ACLs and quotas of a cluster, in its directory.
#pragma once

#include "common/base/files.hpp"
#include "common/base/result.hpp"
#include "coordinator/state/cluster_folder.hpp"

namespace ballast {

inline constexpr const char* kDeclarationsFile = "declarations.yaml";
// A file that begins with this comment had a record when it was written.
inline constexpr std::string_view kRecordedDeclarations = "# Change this with `ballast apply`.";
inline constexpr const char* kDeclarationsRecord =
    "coordinator/inventories/applied-declarations.json";
inline constexpr const char* kDeclarationsLock = "coordinator/declarations.lock";
inline constexpr const char* kRestoredDeclarations = "coordinator/declarations.restored";
// In Kubernetes, it has the declarations of the chart's values, even if those are refused.
inline constexpr const char* kChartDeclarations = "chart-declarations.yaml";

// How the chart's values compare with those that were applied last.
enum class ChartValues : std::uint8_t { unchanged, changed, from_earlier_release };

// `name` is for messages. Errors: invalid.
Result<document::Declarations> parse_declarations(std::string_view text, const std::string& name);

// Nothing is declared if there is no file. Errors: invalid, io.
Result<document::Declarations> read_declarations(const ClusterFolder& folder);

// Call it before the directory gets state that may be outdated. The coordinator then only compares
// the declarations until somebody applies a file. Errors: io.
Result<void> note_restored_declarations(const ClusterFolder& folder,
                                        FileCalls& calls = system_files());

}  // namespace ballast
