// A cluster in Kubernetes, seen from its coordinator's pod: its Helm release says what it is, and
// Kubernetes starts and stops it.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "common/base/result.hpp"
#include "coordinator/state/cluster_folder.hpp"
#include "coordinator/state/cluster_site.hpp"

namespace ballast {

struct HelmRelease {
    std::string name;
    std::string name_space;
};

// Durable when it returns. Errors: io.
Result<void> write_release(const ClusterFolder& folder, const HelmRelease& release);

// Empty where this machine runs the cluster. Errors: invalid, io.
Result<std::optional<HelmRelease>> read_release(const ClusterFolder& folder);

enum class LocalCommand : std::uint8_t { up, down, purge };

// Errors: refused where others start the nodes, with what does it there.
Result<void> check_is_local(const ClusterFolder& folder, LocalCommand command);

}  // namespace ballast
