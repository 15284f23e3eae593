// Pods that still run as the chart was before its last upgrade: another image, other resources.
// Their StatefulSets leave them alone (OnDelete), since only the coordinator knows when one can be
// spared.
#pragma once

#include <json/forwards.h>

#include <boost/asio/awaitable.hpp>
#include <functional>
#include <string>

#include "common/base/clock.hpp"
#include "common/base/result.hpp"
#include "common/cluster/cluster_nodes.hpp"
#include "coordinator/platform/kubernetes/kubernetes_api.hpp"

namespace ballast::coordinator {

inline constexpr const char* kRevisionLabel = "controller-revision-hash";

// The name of the ControllerRevision that has the pod's template. Pure.
std::string revision_of(const Json::Value& pod);

// Whether the status of the StatefulSet describes its last change. Pure.
bool is_observed(const Json::Value& stateful_set);

// False, too, while the StatefulSet's controller has not looked at its last change. Pure.
bool is_outdated(const Json::Value& stateful_set, const Json::Value& pod);

// Whether the pod's init container, which copies its certificate, ran before that time. Pure.
bool joined_before(const Json::Value& pod, WallTime time);

// Deletes the node's pod where it is outdated, after `first`; its StatefulSet makes the new one
// once the JVM has ended in order. False: it is not. A pod that joined before `not_before` is
// outdated too. Errors: as KubernetesApi::ask().
boost::asio::awaitable<Result<bool>> replace_outdated(
    const KubernetesApi& api, const std::string& cluster, const ClusterNode& node,
    std::function<boost::asio::awaitable<void>()> first = {}, WallTime not_before = {});

}  // namespace ballast::coordinator
