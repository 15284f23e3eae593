// The newest Ballast that has run a cluster. An older one may not understand what that has stored,
// so it takes over only on request.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "common/base/result.hpp"
#include "coordinator/state/cluster_folder.hpp"

namespace ballast {

// Returns an empty text if the directory has no record, as after 0.3.0.
std::string newest_version(const ClusterFolder& folder);

// `fact` says where the newer version was seen, for example "the coordinator runs".
Error downgrade_refusal(std::string_view fact, std::string_view newer, std::string_view command);

// `command` is the one that takes --allow-downgrade. Errors: refused (DOWNGRADE_REFUSED).
Result<void> check_not_downgraded(const ClusterFolder& folder, std::string_view command);

// The coordinator and the host service each keep a record, because a host may have only one of
// them.
enum class VersionRecord : std::uint8_t { coordinator, host_service };
// Raises the record to the version of this program. Durable when it returns. Errors: io.
Result<void> remember_version(const ClusterFolder& folder, VersionRecord record);
// Lowers the records that are newer than `to`. Durable when it returns. Errors: io.
Result<void> accept_downgrade(const ClusterFolder& folder, std::string_view to);

}  // namespace ballast
