// The nodes of a cluster in Kubernetes, as the reconciler sees them. Every change is one write to
// the ConfigMap NAME-born; the platform's loop then issues the certificates and sets the number of
// pods.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include "coordinator/platform/kubernetes/kubernetes_api.hpp"
#include "coordinator/platform/node_platform.hpp"

namespace ballast::coordinator {

// `stored` is called with each cluster configuration that set_members() has made durable.
std::unique_ptr<NodePlatform> make_pod_nodes(
    KubernetesApi api, std::string cluster,
    std::function<Result<void>(const document::Document&)> stored);

}  // namespace ballast::coordinator
