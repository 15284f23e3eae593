// Ends a coordinator before Kubernetes can start its successor on another node.
//
// A node counts as lost at least 30 s after it was cut off: the grace period is 40 s or more, and
// begins up to 10 s earlier. The chart tolerates that for another 15 s. A coordinator gives up
// within 37 s, which is the lease, one period and the deadline of one request.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <chrono>
#include <string>

#include "coordinator/platform/kubernetes/kubernetes_api.hpp"

namespace ballast::coordinator {

struct PodLease {
    std::chrono::milliseconds duration{25'000};
    std::chrono::milliseconds period{2000};
};

// Errors: not_found if the pod is deleted or terminating; otherwise as KubernetesApi::ask().
boost::asio::awaitable<Result<void>> check_own_pod(KubernetesApi api, std::string pod);

// Returns when this coordinator must stop, with the last error of check_own_pod().
boost::asio::awaitable<Error> watch_own_pod(KubernetesApi api, std::string pod,
                                            PodLease lease = {});

}  // namespace ballast::coordinator
