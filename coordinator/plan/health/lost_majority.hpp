// What the agents' reports say about a KRaft quorum whose controllers have lost their disks. Pure.
#pragma once

#include <vector>

#include "coordinator/model/cluster_view.hpp"
#include "coordinator/plan/finding.hpp"

namespace ballast::coordinator {

// Whether its next start gives the node the controller role, according to its agent.
bool has_controller_role(const NodeView& node);
// Whether the node is meant to be a voter. It needs no answer from the quorum.
bool should_vote(const ClusterView& view, const NodeView& node);

// CONTROLLER_DISKS_LOST, if so many metadata logs are known to be empty that no majority is left.
std::vector<Finding> find_lost_majority(const ClusterView& view);

inline constexpr const char* kVotersDisconnected = "VOTERS_DISCONNECTED";
// Adds that finding if the voters themselves report that they find no leader, and none of
// `findings` explains that.
void add_disconnected_voters(const ClusterView& view, std::vector<Finding>& findings);

}  // namespace ballast::coordinator
