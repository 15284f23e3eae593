// A cluster's folder on this machine: where its files are, and the two files that `up` keeps there
// about the cluster (cluster.json, cluster.yaml) and about each node (node.json).
#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/files.hpp"
#include "common/base/result.hpp"
#include "common/cluster/cluster_nodes.hpp"
#include "common/cluster/node_folder.hpp"
#include "common/cluster/node_identity.hpp"
#include "common/document/document.hpp"

namespace ballast {

struct ClusterFolder {
    std::filesystem::path root;

    std::filesystem::path document() const { return root / file_name::kDocument; }
    std::filesystem::path record() const { return root / file_name::kRecord; }
    // That Kafka gave it: cluster_id.hpp.
    std::filesystem::path cluster_id() const { return root / "cluster-id"; }
    // Of a cluster on machines of its own, whose nodes nobody here starts.
    std::filesystem::path hosts() const { return root / file_name::kHosts; }
    // Only a cluster that was attached has this file.
    std::filesystem::path attachment() const { return root / "attached.json"; }
    std::filesystem::path lock() const { return root / file_name::kUpLock; }
    // Held while keys, credentials, tokens or members change.
    std::filesystem::path state_lock() const { return root / file_name::kStateLock; }
    std::filesystem::path pki() const { return root / "pki"; }
    std::filesystem::path ca_certificate() const { return pki() / file_name::kCaCertificate; }
    std::filesystem::path ca_key() const { return pki() / file_name::kCaKey; }
    std::filesystem::path operator_certificate() const {
        return pki() / file_name::kOperatorCertificate;
    }
    std::filesystem::path operator_key() const { return pki() / file_name::kOperatorKey; }
    std::filesystem::path nodes() const { return root / "nodes"; }
    NodeFolder node(std::string_view name) const { return {nodes() / name}; }
    NodeFolder coordinator() const { return {root / "coordinator"}; }
    std::filesystem::path coordinator_identity() const {
        return coordinator().root / file_name::kCoordinator;
    }
    // Since when all is stopped by `down`: clean_stop.hpp.
    std::filesystem::path clean_stop() const { return coordinator().root / "stopped.json"; }
    // What may ask the coordinator: lines ROLE:TOKEN.
    std::filesystem::path coordinator_token() const { return coordinator().root / "token"; }
};

// Absolute, without links and without a slash at its end: one folder has one name.
std::filesystem::path canonical_folder(const std::filesystem::path& path);

bool is_attached(const ClusterFolder& folder);

// cluster.json.
struct ClusterRecord {
    std::string name;
    std::string created;  // RFC 3339
    int block = 0;        // of addresses: 127.BLOCK.x.y
    std::filesystem::path kafka_home;
    std::filesystem::path java_home;
    bool born = false;     // its ZooKeepers were seen serving: no new ensemble is ever made
    bool purging = false;  // a purge began: the cluster may only be purged
};

std::string to_json(const ClusterRecord& record);
// Errors: not_found where there is no cluster in the folder; invalid; io.
Result<ClusterRecord> read_record(const ClusterFolder& folder);
// Durable when it returns. Errors: io.
Result<void> write_record(const ClusterFolder& folder, const ClusterRecord& record,
                          FileCalls& calls = system_files());

// The document that the cluster runs by. Errors: not_found, invalid (all problems), io.
Result<document::Document> read_cluster_document(const ClusterFolder& folder);
// Errors: refused, if the text could not be read back.
Result<std::string> storable_text(const document::Document& document);
// Durable when it returns. Errors: those of storable_text(), io.
Result<void> write_cluster_document(const ClusterFolder& folder, const document::Document& document,
                                    FileCalls& calls = system_files());

// Every node that has a readable node.json, ZooKeepers before brokers, by id. A folder without one
// is what a broken-off `up` left and is skipped. Errors: io.
Result<std::vector<NodeIdentity>> read_nodes(const ClusterFolder& folder);
// Makes the node's folders (0700) and writes node.json where it differs. Durable when it returns.
// Errors: io.
Result<void> write_node(const ClusterFolder& folder, const NodeIdentity& identity,
                        FileCalls& calls = system_files());

}  // namespace ballast
