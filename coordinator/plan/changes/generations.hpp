// Decides whether a copy of the desired state is still the current one. Pure.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>
#include "common/cluster/desired_state.hpp"
#include "common/document/document.hpp"
#include "coordinator/model/cluster_view.hpp"
#include "coordinator/model/revision.hpp"
#include "coordinator/plan/changes/document_change.hpp"
#include "coordinator/plan/finding.hpp"

namespace ballast::coordinator {

inline constexpr const char* kStateConflict = "STATE_CONFLICT";

struct NodeState {
    DesiredState state;
    document::Document document;  // This is state.configuration.
};
using NodeStates = std::map<std::string, NodeState>;

// Ignores a state that cannot be read.
void add_node_state(NodeStates& states, const std::string& node, Result<DesiredState> state);
int newest_generation(const NodeStates& states);

struct OwnHistory {
    document::Document document;  // in force
    int generation = 0;
    // These matter only if no node has a generation.
    std::set<std::string> earlier = {};     // revisions that were in force before
    std::set<std::string> incomplete = {};  // revisions of operations that did not complete
};
// `revisions` ends with `current`.
OwnHistory own_history(document::Document current, const std::vector<Revision>& revisions);

// Returns the state to adopt, or null if the own one is current. Errors: refused (kStateConflict),
// with the keys that differ.
Result<const NodeState*> find_newer_state(const OwnHistory& own, const NodeStates& nodes);

// What `wanted` would change on the nodes that have the newest generation.
DocumentChange change_on_nodes(const NodeStates& nodes, const document::Document& wanted);

// Returns placement 0 unless another coordinator has replaced this one.
CoordinatorPlacement find_successor(const ClusterView& view);
// A coordinator that fails this check changes nothing. Errors: refused (kCoordinatorReplaced).
Result<void> check_not_replaced(const ClusterView& view);
// One that fails this check does nothing that follows from its configuration or members. Errors:
// refused (kCoordinatorReplaced, kStateConflict, NOT_KNOWN).
Result<void> check_state_current(const ClusterView& view);

std::vector<Finding> coordinator_findings(const ClusterView& view);

}  // namespace ballast::coordinator
