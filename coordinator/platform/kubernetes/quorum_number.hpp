// Adds the chart's controllers before a migration, and removes a role after the chart has done so.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <optional>

#include "coordinator/platform/kubernetes/pod_keeper.hpp"

namespace ballast::coordinator {

// At most one of them; none: there is nothing to do here.
struct QuorumStep {
    std::optional<ClusterFiles> files = {};  // what the cluster is from now on
    std::string waits = {};                  // why nothing happens
};
// Pure.
QuorumStep next_quorum_step(const ClusterFiles& present, const ClusterFiles& wanted,
                            const ClusterView& view);

// Broken off anywhere, the next coordinator finds what is left.
boost::asio::awaitable<std::optional<Notice>> take_quorum_step(
    QuorumStep step, PodKeeper& keeper, const Platform::Coordinator& coordinator);

}  // namespace ballast::coordinator
