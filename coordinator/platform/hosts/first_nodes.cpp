#include "coordinator/platform/hosts/first_nodes.hpp"

#include <fmt/format.h>
#include <algorithm>
#include "common/base/text.hpp"
#include "coordinator/platform/hosts/host_placement.hpp"
#include "coordinator/platform/local/coordinator_process.hpp"
#include "coordinator/platform/placed_cluster.hpp"
#include "coordinator/state/revisions.hpp"

namespace ballast {

int fewest_hosts(const document::Document& document) {
    return std::max(
        {document.kafka.replicas, document.zookeeper.replicas, document.controllers.replicas});
}

int expected_hosts(const ClusterFolder& folder) {
    return static_cast<int>(
        parse_integer(read_file(folder.root / kExpectedHosts).value_or("")).value_or(0));
}

Result<void> check_first_host(const ClusterFolder& folder, const JoinedHost& host) {
    if (expected_hosts(folder) == 0) {
        return {};
    }
    TRY(const auto document, read_cluster_document(folder));
    if (const auto missing = missing_software(host, document.kafka.version); !missing.empty()) {
        return fail(ErrorKind::refused, missing);
    }
    TRY(const auto others, read_joined_hosts(folder));
    if (!others.empty() && others.front().rack.empty() != host.rack.empty()) {
        return fail(
            ErrorKind::refused,
            fmt::format("either all hosts have a rack or none does, and host {} has {} --rack",
                        others.front().name, host.rack.empty() ? "one; add" : "none; omit"));
    }
    return {};
}

Result<bool> place_first_nodes(const ClusterFolder& folder, WallTime now) {
    TRY(const auto lock, lock_hosts(folder));
    HostsNow present{.now = now, .needs_contact = false};
    TRY(present.hosts, read_joined_hosts(folder));
    if (const int expected = expected_hosts(folder);
        expected == 0 || std::ssize(present.hosts) < expected) {
        return false;
    }
    TRY(present.members, read_members(folder));
    auto& members = present.members;
    if (members.nodes.empty()) {
        TRY(present.document, read_cluster_document(folder));
        if (const auto& rack = present.hosts.front().rack; !rack.empty()) {
            present.document.kafka.racks = {rack};  // The placement replaces it by each host's.
        }
        TRY(const auto layout, place_members(present, {.document = present.document}));
        members = layout.cluster;
        TRY_VOID(change_document(
            folder, layout.document,
            {.at = to_rfc3339(now), .by = "coordinator", .reason = "the hosts have joined"}));
        TRY_VOID(
            write_file_durably(folder.root / file_name::kNodes, to_json(members), kPrivateFile));
    }
    for (auto& host : present.hosts) {
        for (const auto& name : members_at(members, host.address)) {
            host.requests.try_emplace(
                name, NodeRequests{.state = kWantRunning, .state_id = new_request_id()});
        }
        TRY_VOID(save_host(folder, host));
    }
    TRY_VOID(
        write_coordinator(folder, members.cluster, members.coordinator, node_identities(members)));
    TRY_VOID(write_file_durably(folder.root / kExpectedHosts, "", kPrivateFile));
    return true;
}

}  // namespace ballast
