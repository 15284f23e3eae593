#include "coordinator/platform/hosts/stored_state.hpp"

#include <algorithm>
#include "common/cluster/roles.hpp"
#include "common/document/members.hpp"
#include "coordinator/platform/hosts/host_nodes.hpp"
#include "coordinator/platform/hosts/joined_hosts.hpp"
#include "coordinator/platform/local/addresses.hpp"
#include "coordinator/platform/local/coordinator_process.hpp"
#include "coordinator/platform/placed_cluster.hpp"
#include "coordinator/state/revisions.hpp"

namespace ballast::coordinator {
namespace {

Result<void> adopt_local_members(const ClusterFolder& folder, const document::Document& document) {
    TRY(const auto record, read_record(folder));
    TRY(auto nodes, read_nodes(folder));
    std::erase_if(
        nodes, [&](const NodeIdentity& node) { return !has_node(document, node.role, node.id); });
    TRY_VOID(write_coordinator(folder, record.name, coordinator_address(record.block), nodes));
    return {};
}

Result<void> adopt_host_members(const ClusterFolder& folder, const NodeState& newer) {
    TRY(const auto lock, lock_hosts(folder));
    TRY(const auto before, read_members(folder));
    TRY(auto members, matching_members(newer.document, {newer.state.members, to_json(before)}));
    members.coordinator = before.coordinator;
    TRY(auto hosts, read_joined_hosts(folder));
    for (auto& host : hosts) {
        host.requests.clear();  // They belong to operations that have ended since.
        TRY_VOID(save_host(folder, host));
    }
    if (!hosts.empty() && !has_same_placement(before, members)) {
        TRY_VOID(update_file_durably(folder.root / kMembersChanged, "", kPrivateFile));
    }
    TRY_VOID(update_file_durably(folder.root / file_name::kNodes, to_json(members), kPrivateFile));
    TRY_VOID(
        write_coordinator(folder, members.cluster, members.coordinator, node_identities(members)));
    return {};
}

}  // namespace

NodeStates read_node_states(const ClusterFolder& folder) {
    NodeStates states;
    std::error_code absent;
    for (const auto& entry : std::filesystem::directory_iterator(folder.nodes(), absent)) {
        add_node_state(states, entry.path().filename(), read_desired_state({entry.path()}));
    }
    return states;
}

Result<ClusterNodes> matching_members(const document::Document& document,
                                      const std::vector<std::string>& candidates) {
    for (const auto& text : candidates) {
        auto members = parse_cluster_nodes(text);
        const auto has_same_ids = [&](Role role) {
            return std::ranges::is_permutation(members->of_role(role), ids_of(document, role), {},
                                               &NodeAddress::id);
        };
        if (members && std::ranges::all_of(kAllRoles, has_same_ids)) {
            return members;
        }
    }
    return fail(ErrorKind::refused,
                "no available list of members has the nodes of this cluster configuration");
}

RevisionNote adoption_note(WallTime now) {
    return {.at = to_rfc3339(now), .by = "coordinator", .reason = "adopted from the nodes"};
}

Result<void> adopt_state(const ClusterFolder& folder, const NodeState& newer, WallTime now) {
    TRY_VOID(is_host_installation(folder) ? adopt_host_members(folder, newer)
                                          : adopt_local_members(folder, newer.document));
    return change_document_to(folder, newer.document, newer.state.generation, adoption_note(now));
}

}  // namespace ballast::coordinator
