// Pods that still run as the chart was before its last upgrade: another image, other resources.
// Their StatefulSets leave them alone (OnDelete), since only the coordinator knows when one can be
// spared.
#pragma once

#include <json/forwards.h>

#include <boost/asio/awaitable.hpp>
#include <functional>
#include <string>
#include <vector>

#include "common/base/clock.hpp"
#include "common/base/result.hpp"
#include "common/cluster/cluster_nodes.hpp"
#include "coordinator/platform/kubernetes/kubernetes_api.hpp"

namespace ballast::coordinator {

// False, too, while the StatefulSet's controller has not looked at its last change. Pure.
bool is_outdated(const Json::Value& stateful_set, const Json::Value& pod);

struct OutdatedNode {
    std::string name;
    bool never_ran = false;  // its containers cannot start: an image that does not exist, say

    bool operator==(const OutdatedNode&) const = default;
};

// Errors of both: as KubernetesApi::ask().
boost::asio::awaitable<Result<std::vector<OutdatedNode>>> outdated_nodes(
    const KubernetesApi& api, const ClusterNodes& cluster);

// Deletes the node's pod where it is outdated, after `first`; its StatefulSet makes the new one
// once the JVM has ended in order. False: it is not. A pod that was created before `not_before`
// is outdated too.
boost::asio::awaitable<Result<bool>> replace_outdated(
    const KubernetesApi& api, const std::string& cluster, const ClusterNode& node,
    std::function<boost::asio::awaitable<void>()> first = {}, WallTime not_before = {});

}  // namespace ballast::coordinator
