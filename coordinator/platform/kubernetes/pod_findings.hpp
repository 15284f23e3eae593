// What pods and volume claims, as Kubernetes reports them, mean for the cluster. Pure.
#pragma once

#include <json/value.h>

#include <map>
#include <set>
#include <string>
#include <vector>

#include "common/base/clock.hpp"
#include "common/cluster/cluster_nodes.hpp"
#include "coordinator/model/cluster_view.hpp"
#include "coordinator/platform/kubernetes/node_sets.hpp"

namespace ballast::coordinator {

struct PodObjects {
    std::map<std::string, Json::Value> pods;  // by the name of the node; some have none
    std::map<SetId, Json::Value> sets;
};

// Null if the pod has no condition of this type.
Json::Value pod_condition(const Json::Value& pod, const char* type);
bool is_pod_ready(const Json::Value& pod);
// Whether the container with the agent and the JVM runs.
bool has_running_node(const Json::Value& pod, Role role);
// Whether that container has failed, and waits for its next start.
bool is_crash_looping(const Json::Value& pod, Role role);
// The name of a container that is not ready although that one runs, or nothing.
std::string unready_sidecar(const Json::Value& pod, Role role);
// Why the pod cannot run all of its containers. Empty if it does, or is only on its way.
std::string why_not_running(const Json::Value& pod, Role role, WallTime now);
// Whether an operator has stopped the node, or has put it on hold.
bool is_left_alone(const ClusterView& view, const std::string& node);

// It is terminating, and the StatefulSet that it belonged to has been deleted.
bool is_abandoned(const PodObjects& objects, const ClusterNode& node);

// The terminating nodes that must not wait until they can be spared: those without a StatefulSet,
// brokers before the quorum that they need, and those that have used up half of a short grace
// period and would be killed otherwise.
std::set<std::string> released_nodes(const PodObjects& objects, const ClusterNodes& cluster,
                                     WallTime now);

// Pods that cannot be scheduled or started.
std::vector<Notice> pending_pod_notices(const PodObjects& objects, WallTime now);

// Claims that are being deleted, have lost their volume or do not grow. `not_growing` has the
// reasons for which Kubernetes refused an expansion, by claim.
std::vector<Notice> claim_notices(const std::vector<Json::Value>& claims,
                                  const std::map<std::string, std::string>& not_growing,
                                  WallTime now);

}  // namespace ballast::coordinator
