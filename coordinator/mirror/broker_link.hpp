// A mirror's requests to real brokers, through their agents or directly.
#pragma once

#include "coordinator/admin/asked_brokers.hpp"
#include "coordinator/direct/direct_cluster.hpp"
#include "coordinator/mirror/mirror_cluster.hpp"

namespace ballast::mirror {

// Returns the cluster of these agents as the target of a mirror.
MirrorCluster target_of(std::vector<BrokerAgent> agents, Patience patience = {});

// Errors: unreachable, with the code WRONG_CLUSTER if another cluster answers.
Result<std::unique_ptr<MirrorCluster>> connect_cluster(
    const std::shared_ptr<coordinator::DirectCluster>& cluster, MirrorCluster::Side side,
    Patience patience);

}  // namespace ballast::mirror
