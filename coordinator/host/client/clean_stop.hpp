// That `ballast down` stopped a cluster: what does not run then is no trouble.
#pragma once

#include <string>
#include <string_view>

#include "common/base/clock.hpp"
#include "common/base/result.hpp"
#include "coordinator/state/cluster_folder.hpp"

namespace ballast {

// After the last node has stopped. Durable when it returns. Errors: io.
Result<void> keep_clean_stop(const ClusterFolder& folder, WallTime now);
// Before the first node starts. Errors: io.
Result<void> forget_clean_stop(const ClusterFolder& folder);

// When `down` stopped the cluster (RFC 3339); empty where it did not, or where a node was started
// since by somebody else than `up` (systemd, say).
std::string clean_stop_of(const ClusterFolder& folder);

// "demo is stopped by `ballast down` at 2026-01-31T09:00:00Z, `ballast up` starts it".
std::string stopped_words(std::string_view cluster, std::string_view since);

}  // namespace ballast
