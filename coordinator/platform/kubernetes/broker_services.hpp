// Keeps the Service of each broker's external address on that broker's pod. Values that the
// coordinator refuses can give the broker's ID to another pod, so the chart leaves the selector out
// where it cannot check them.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <optional>

#include "coordinator/model/cluster_view.hpp"
#include "coordinator/platform/kubernetes/cluster_files.hpp"
#include "coordinator/platform/kubernetes/kubernetes_api.hpp"

namespace ballast::coordinator {

// Returns a notice if an advertised Service is missing or could not be corrected. Errors: as
// KubernetesApi::ask().
boost::asio::awaitable<Result<std::optional<Notice>>> select_brokers(KubernetesApi api,
                                                                     const ClusterFiles& present);

}  // namespace ballast::coordinator
