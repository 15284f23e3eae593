// Which cluster a coordinator is for: coordinator.json in its folder, written by `ballast up`.
#pragma once

#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.hpp"
#include "common/cluster/cluster_nodes.hpp"

namespace ballast::coordinator {

// {"cluster":"demo","address":"127.10.0.1",
//  "nodes":[{"name":"kafka-0","role":"kafka","id":0,"address":"127.10.2.1"}, ...],
//  "pki":"pki","metrics_port":9406}
struct CoordinatorIdentity {
    std::string cluster;
    std::string address;  // its own, likewise
    std::vector<ClusterNode> nodes;
    std::uint16_t metrics_port = ports::kMetrics;  // another one where nodes have the same address
    // ca.crt, node.crt and node.key, the certificate's role being coordinator; absolute, or in the
    // coordinator's folder.
    std::filesystem::path pki;
};

// Errors: invalid, with the member's pointer; also where two nodes share a name, or id and role.
Result<CoordinatorIdentity> parse_coordinator_identity(std::string_view json);

}  // namespace ballast::coordinator
