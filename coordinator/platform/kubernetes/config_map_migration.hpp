// Brings the coordinator's ConfigMaps and Secrets of any release to the form that 0.4.0 writes, so
// that other code reads only that form.
#pragma once

#include <string>

#include "common/base/result.hpp"
#include "coordinator/platform/kubernetes/kubernetes_api.hpp"

namespace ballast::coordinator {

// It blocks, and needs the Secret NAME-nodes if a literal secret is stored. After a crash at any
// step, the same call completes the migration. Errors: as KubernetesApi::ask().
Result<void> migrate_config_maps(const KubernetesApi& api, const std::string& cluster);

}  // namespace ballast::coordinator
