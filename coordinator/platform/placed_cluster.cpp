#include "coordinator/platform/placed_cluster.hpp"

#include <algorithm>

#include "common/base/bytes.hpp"
#include "common/base/clock.hpp"
#include "common/base/files.hpp"
#include "common/cluster/limits.hpp"
#include "common/cluster/replication_password.hpp"
#include "common/document/listeners.hpp"
#include "coordinator/pki/certificates.hpp"
#include "coordinator/platform/local/coordinator_process.hpp"

namespace ballast {
namespace {

// Where images of nodes have them; nothing here runs them.
constexpr const char* kKafkaHome = "/opt/kafka";
constexpr const char* kJavaHome = "/opt/java";

}  // namespace

std::vector<NodeIdentity> node_identities(const ClusterNodes& cluster) {
    std::vector<NodeIdentity> nodes;
    for (const auto& node : cluster.nodes) {
        nodes.push_back({.cluster = cluster.cluster,
                         .role = node.role,
                         .id = node.id,
                         .name = node.name,
                         .address = node.address,
                         .kafka_home = kKafkaHome,
                         .java_home = kJavaHome,
                         .zookeepers = cluster.zookeepers(),
                         .quorum = cluster.quorum_for(node.role),
                         .ports = node.ports});
    }
    return nodes;
}

Result<void> write_placed_cluster(const ClusterFolder& folder, const document::Document& document,
                                  const ClusterNodes& cluster) {
    TRY_VOID(write_cluster_document(folder, document));
    const auto present = read_record(folder);
    TRY_VOID(write_record(folder,
                          {.name = cluster.cluster,
                           .created = present ? present->created : to_rfc3339(SystemClock().wall()),
                           .kafka_home = kKafkaHome,
                           .java_home = kJavaHome}));
    const auto nodes = node_identities(cluster);
    std::error_code error;
    for (const auto& entry : std::filesystem::directory_iterator(folder.nodes(), error)) {
        const auto name = entry.path().filename().string();
        if (std::ranges::find(nodes, name, &NodeIdentity::name) == nodes.end()) {
            std::error_code ignored;
            std::filesystem::remove_all(entry.path(), ignored);
        }
    }
    for (const auto& node : nodes) {
        TRY_VOID(write_node(folder, node));
        TRY_VOID(
            update_file_durably(folder.node(node.name).nodes(), to_json(cluster), kPrivateFile));
    }
    return {};
}

Result<void> make_credentials(const ClusterFolder& folder, const ClusterNodes& cluster,
                              const std::vector<document::Listener>& planned) {
    const auto nodes = node_identities(cluster);
    auto document = read_cluster_document(folder).value_or(document::Document{});
    for (const auto& listener : planned) {
        auto& all = document.kafka.listeners;
        if (std::ranges::count(all, to_text(listener), document::to_text) == 0) {
            all.push_back(listener);
        }
    }
    TRY([[maybe_unused]] const int made,
        ensure_certificates(folder, cluster.cluster, nodes, SystemClock().wall(), system_files(),
                            cluster.coordinator, names_for_clients(document, nodes)));
    TRY_VOID(write_coordinator(folder, cluster.cluster, cluster.coordinator, nodes));
    const auto password = folder.pki() / kReplicationPassword;
    return is_present(password)
               ? Result<void>()
               : write_file_durably(password, random_hex(kPasswordBytes) + "\n", kPrivateFile);
}

}  // namespace ballast
