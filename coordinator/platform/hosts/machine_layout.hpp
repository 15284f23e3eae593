// Which machine has which nodes of a cluster. Pure.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "common/base/result.hpp"
#include "common/cluster/cluster_nodes.hpp"
#include "common/document/document.hpp"
#include "coordinator/platform/hosts/hosts_file.hpp"

namespace ballast {

struct MachineLayout {
    document::Document document;                            // with the machines' racks
    ClusterNodes cluster;                                   // ZooKeeper servers first
    std::map<std::string, std::vector<std::string>> nodes;  // by machine
    std::string coordinator;                                // the machine that has it
};

// A machine has at most one node of each role: all listen on its one address.
// Where hosts.yaml names no nodes, those of `before` stay on their machines.
// Errors: invalid, with what the machines and the document do not agree in.
Result<MachineLayout> lay_out(const document::Document& document, const Machines& machines,
                              const ClusterNodes& before = {});

// Its id, and which brokers vote, stay as the cluster was born. Errors: refused.
Result<void> add_quorum(const ClusterNodes& before, const std::string& running_id,
                        MachineLayout& layout);

}  // namespace ballast
