// A node's folder where nobody has made one: in a pod, or on a machine of its own, out of files
// that are the same for all nodes.
#pragma once

#include <filesystem>
#include <string>

#include "common/base/files.hpp"
#include "common/base/result.hpp"
#include "common/cluster/cluster_nodes.hpp"
#include "common/cluster/node_folder.hpp"

namespace ballast::agent {

struct JoinInputs {
    NodeFolder folder;
    std::filesystem::path nodes;     // nodes.json
    std::filesystem::path document;  // for a node that has accepted none
    std::filesystem::path pki;       // ca.crt, node.crt, node.key, replication.password
    // Is there and not empty once the ensemble has been born; nodes.json and cluster.yaml beside it
    // are then those that it was born with, and count.
    std::filesystem::path born;
    std::filesystem::path secrets;  // a folder in memory, for this node alone
    std::filesystem::path kafka_home;
    std::filesystem::path java_home;
    std::filesystem::path archive_dir;
    std::string host;       // of the node in nodes.json
    std::string name = {};  // of the node, where its machine has another one, too
    // The label of its machine that a broker's rack comes from; empty: the document says the rack.
    std::string rack_label = {};
};

// Makes what is missing and renews the rest; a document once accepted stays, but for the
// version of Kafka where another one is there. Only while no init of this node lives. Errors:
// invalid (a file's content; nobody has this host), refused (code OTHER_NODE: the folder is
// another's; NODE_RUNNING), not_found, io.
Result<NodeIdentity> join_cluster(const JoinInputs& inputs, FileCalls& calls = system_files());

}  // namespace ballast::agent
