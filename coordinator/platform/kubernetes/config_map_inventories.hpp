// What Kafka kept beside records before each of the last operations, in Kubernetes: ConfigMap
// NAME-inventories.
#pragma once

#include <string>

#include "common/base/result.hpp"
#include "coordinator/platform/kubernetes/kubernetes_api.hpp"
#include "coordinator/store/records.hpp"

namespace ballast::coordinator {

inline std::string inventories_of(const std::string& cluster) {
    return cluster + "-inventories";
}

// As many of the newest ones as an object has room for, five at most. Block on the network. Errors:
// as KubernetesApi::ask(); refused where one alone is too large; not_found.
Result<void> keep_inventory(const KubernetesApi& api, const std::string& cluster,
                            const std::string& operation, const std::string& text);
Result<std::string> kept_inventory(const KubernetesApi& api, const std::string& cluster,
                                   const std::string& operation);

// The records share that object, and exports give way to them. Errors: as above.
Result<void> write_config_map_record(const KubernetesApi& api, const std::string& cluster,
                                     Record record, const std::string& text);
Result<std::string> read_config_map_record(const KubernetesApi& api, const std::string& cluster,
                                           Record record);

}  // namespace ballast::coordinator
