#include "coordinator/platform/kubernetes/cluster_files.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "common/base/files.hpp"
#include "common/base/text.hpp"
#include "common/cluster/roles.hpp"
#include "common/document/migration.hpp"
#include "common/document/secrets.hpp"
#include "common/document/security_mode.hpp"
#include "coordinator/platform/kubernetes/node_sets.hpp"

namespace ballast::coordinator {
namespace {

Result<void> check_name(const std::string& name, const std::string& cluster,
                        const std::string& file) {
    return name == cluster
               ? Result<void>()
               : fail(ErrorKind::invalid, fmt::format("{}: the cluster name is {}, but must be {}",
                                                      file, name, cluster));
}

// A key that already has a literal secret may keep it, and may get another value.
Result<void> check_no_new_secret(const document::Document& wanted,
                                 const document::Document& accepted, const std::string& file) {
    auto keys = document::literal_secrets(wanted);
    const auto before = document::literal_secrets(accepted);
    std::erase_if(keys, [&](const auto& key) { return std::ranges::count(before, key) > 0; });
    if (keys.empty()) {
        return {};
    }
    return fail(
        ErrorKind::invalid,
        fmt::format("{}: anyone who may read the ConfigMap can read the secret in {}. Put it "
                    "into a Secret, list that in kafka.secrets, and refer to it as "
                    "${{dir:/secrets/SECRET:KEY}}; for a JVM option, use KAFKA_OPTS or "
                    "SERVER_JVMFLAGS in `env`, with secretKeyRef",
                    file, join(keys, ", ")));
}

}  // namespace

Result<ClusterFiles> read_cluster_files(const std::filesystem::path& folder,
                                        const std::string& cluster, const ClusterFiles* accepted,
                                        document::Reach reach) {
    TRY(const auto document, read_file(folder / file_name::kDocument));
    TRY(const auto nodes, read_file(folder / file_name::kNodes));
    return parse_cluster_files(document, nodes, folder.string(), cluster, accepted, reach);
}

Result<ClusterFiles> parse_cluster_files(const std::string& document, const std::string& nodes_text,
                                         const std::string& place, const std::string& cluster,
                                         const ClusterFiles* accepted, document::Reach reach) {
    const auto document_file = place + "/" + file_name::kDocument;
    const auto nodes_file = place + "/" + file_name::kNodes;
    ClusterFiles files;
    // Unlike a person's file, the chart may bring controllers to a cluster that has ZooKeeper.
    const auto known = accepted == nullptr ? document::Document{}
                                           : with_replicas(accepted->document, Role::controller, 1);
    TRY(auto reading, document::to_result(document::read(document, document_file,
                                                         accepted == nullptr ? nullptr : &known,
                                                         /*may_add_pools=*/true, {}, reach)));
    files.document = with_administrator(std::move(reading.document));
    // With neither, the cluster exists, but what it has accepted is not known.
    if (accepted != nullptr || reach != document::Reach::unknown) {
        TRY_VOID(check_no_new_secret(files.document, known, document_file));
    }
    TRY_VOID(check_name(files.document.name, cluster, document_file));
    TRY(files.nodes, in_context(parse_cluster_nodes(nodes_text), nodes_file));
    TRY_VOID(check_name(files.nodes.cluster, cluster, nodes_file));
    if (files.nodes.coordinator.empty()) {
        return fail(
            ErrorKind::invalid,
            fmt::format(
                "{}: /coordinator is missing; it must be the name of the coordinator's Service",
                nodes_file));
    }
    return files;
}

ClusterNodes settle(const ClusterNodes& born, const ClusterNodes& wanted) {
    ClusterNodes cluster = wanted;
    cluster.nodes = born.nodes;
    cluster.cluster_id = born.cluster_id;
    cluster.voting_brokers = born.voting_brokers;
    for (auto& node : cluster.nodes) {
        if (const auto* const now = wanted.named(node.name);
            now != nullptr && set_of(*now) == set_of(node)) {
            node = *now;
        }
    }
    return cluster;
}

ClusterFiles with_nodes_of(Role role, const ClusterFiles& present, const ClusterNodes& wanted) {
    auto files = present;
    files.nodes.nodes.clear();
    for (const auto each : kAllRoles) {
        for (const auto& node : each == role ? wanted.nodes : present.nodes.nodes) {
            if (node.role == each) {
                files.nodes.nodes.push_back(node);
            }
        }
    }
    files.document =
        with_replicas(present.document, role, static_cast<int>(wanted.of_role(role).size()));
    return files;
}

}  // namespace ballast::coordinator
