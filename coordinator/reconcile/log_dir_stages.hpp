// Empties a log directory on all brokers.
#pragma once

#include "coordinator/reconcile/stage.hpp"

namespace ballast::coordinator {

inline constexpr std::string_view kFindPartitionsInLogDir = "find-partitions-in-log-dir";
inline constexpr std::string_view kFindMetadataLog = "find-metadata-log";
inline constexpr const char* kMetadataLogRemains = "METADATA_LOG_REMAINS";

RebalanceOptions moves_out_of_log_dir(const Goal& goal);

}  // namespace ballast::coordinator
