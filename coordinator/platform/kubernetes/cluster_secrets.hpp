// A cluster's certificates and passwords in Kubernetes: Secret NAME-ca for coordinator and
// operators, Secret NAME-nodes with a pair for each pod. Both outlive coordinator and uninstall.
#pragma once

#include "common/base/result.hpp"
#include "common/cluster/cluster_nodes.hpp"
#include "coordinator/platform/kubernetes/kubernetes_api.hpp"
#include "coordinator/state/cluster_folder.hpp"

namespace ballast::coordinator {

// Puts what the Secrets have into the cluster's folder, makes there what is missing or ends soon,
// and writes that back. Coordinators that do so at once, or are killed in between, end with one
// authority. Blocks. Errors: refused (a right is missing; or the authority is, while its nodes have
// certificates), unreachable, timed_out, io, invalid.
Result<void> keep_secrets(const KubernetesApi& api, const ClusterNodes& cluster,
                          const ClusterFolder& folder);

}  // namespace ballast::coordinator
