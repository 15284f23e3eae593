// With --cleanup-on-fail, Helm deletes every object that a failed upgrade or rollback has created,
// whatever its annotations are. The ConfigMap NAME-new-objects therefore has a copy of each new
// StatefulSet and Service, from which the coordinator restores those that the cluster needs.
//
// The pods of such a StatefulSet get the coordinator's Service as their second owner. They then
// outlive the StatefulSet and are adopted by the restored one, but still end with `helm uninstall`.
// If the cluster does not need a deleted StatefulSet, the coordinator deletes its pods.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <chrono>
#include <map>
#include <string>
#include <vector>

#include "common/base/clock.hpp"
#include "coordinator/platform/kubernetes/cluster_files.hpp"
#include "coordinator/platform/kubernetes/kubernetes_api.hpp"

namespace ballast::coordinator {

// An object is new for this long, and afterwards until the values have been applied for this long.
// Helm may still be waiting for other parts of the release then.
inline constexpr std::chrono::minutes kNewObjectTime{15};

struct NewObjectFacts {
    const ClusterFiles& present;
    const std::map<std::string, Json::Value>& pods;  // by node
    WallTime now;
    bool is_settled = false;              // The values have been applied for kNewObjectTime.
    const ClusterFiles* chart = nullptr;  // It is null while the values cannot be read.
};

// Returns what was restored, such as "services/demo-kafka-out-3". Errors: as KubernetesApi::ask().
boost::asio::awaitable<Result<std::vector<std::string>>> guard_new_objects(KubernetesApi api,
                                                                           NewObjectFacts facts);

}  // namespace ballast::coordinator
