// Brings a cluster to the chart's number of controllers, and lets ZooKeeper go after a migration.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <optional>

#include "coordinator/platform/kubernetes/pod_keeper.hpp"

namespace ballast::coordinator {

// At most one of them; none: there is nothing to do here.
struct QuorumStep {
    std::optional<ClusterFiles> files = {};  // what the cluster is from now on
    std::optional<Work> votes = {};          // the operation that is due
    std::string waits = {};                  // why nothing happens
};
// Pure.
QuorumStep next_quorum_step(const ClusterFiles& present, const ClusterFiles& wanted,
                            const ClusterView& view);

// Broken off anywhere, the next coordinator finds what is left.
boost::asio::awaitable<std::optional<Notice>> take_quorum_step(
    QuorumStep step, PodKeeper& keeper, const Platform::Coordinator& coordinator);

}  // namespace ballast::coordinator
