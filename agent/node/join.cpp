#include "agent/node/join.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <utility>

#include "agent/archive/class_path.hpp"
#include "agent/node/accepted_document.hpp"
#include "agent/node/machine_rack.hpp"
#include "common/base/files.hpp"
#include "common/base/sealed_text.hpp"
#include "common/cluster/mark_keys.hpp"
#include "common/cluster/replication_password.hpp"
#include "common/cluster/roles.hpp"
#include "common/document/pools.hpp"
#include "common/document/principals.hpp"
#include "common/document/protocol_version.hpp"
#include "common/document/security_mode.hpp"

namespace ballast::agent {
namespace {

namespace fs = std::filesystem;

Result<ClusterNodes> read_nodes(const fs::path& file, std::string_view text) {
    auto nodes = parse_cluster_nodes(text);
    return nodes ? std::move(nodes)
                 : std::unexpected(in_context(std::move(nodes).error(), file.string()));
}

// A cluster keeps the size and the document that it was born with, whatever is wanted by now: a
// ZooKeeper server that counts other members than the rest would serve alone.
fs::path settled(const fs::path& wanted, const JoinInputs& inputs, bool born) {
    const auto kept = inputs.born.parent_path() / wanted.filename();
    std::error_code error;
    return born && fs::exists(kept, error) ? kept : wanted;
}

// As the volume has it. A folder without a node.json was never a node's, or lost all.
Result<NodeIdentity> identity_before(const NodeFolder& folder, const ClusterNodes& cluster,
                                     const ClusterNode& node) {
    const auto text = read_file(folder.identity());
    if (!text) {
        return text.error().kind == ErrorKind::not_found ? Result<NodeIdentity>({.birth = true})
                                                         : std::unexpected(text.error());
    }
    const auto before = parse_node_identity(*text);
    if (!before) {
        return std::unexpected(in_context(before.error(), folder.identity().string()));
    }
    if (before->cluster != cluster.cluster || before->name != node.name) {
        return fail(ErrorKind::refused,
                    fmt::format("{} is the directory of {} in cluster {}, not of {} in cluster {}; "
                                "give this node its own volume",
                                folder.root.string(), before->name, before->cluster, node.name,
                                cluster.cluster),
                    "OTHER_NODE");
    }
    return *before;
}

// Keys are never on the volume: the node's folder has a link to them.
Result<void> take_credentials(const JoinInputs& inputs, FileCalls& calls) {
    const auto kept = inputs.secrets / "pki";
    TRY_VOID(make_folders(kept, kPrivateFolder));
    std::error_code error;
    if (fs::read_symlink(inputs.folder.pki(), error) != kept) {
        fs::remove(inputs.folder.pki(), error);
        fs::create_directory_symlink(kept, inputs.folder.pki(), error);
        if (error) {
            return std::unexpected(
                system_error("cannot create " + inputs.folder.pki().string(), error.value()));
        }
    }
    const std::array files{std::pair{file_name::kCaCertificate, inputs.folder.ca_certificate()},
                           std::pair{file_name::kNodeKey, inputs.folder.key()},
                           std::pair{file_name::kNodeCertificate, inputs.folder.certificate()},
                           std::pair{kReplicationPassword, replication_password(inputs.folder)}};
    for (const auto& [name, file] : files) {
        TRY(const auto content, read_file(inputs.pki / name));
        TRY([[maybe_unused]] const bool changed,
            update_file_durably(file, content, kPrivateFile, calls));
    }
    return {};
}

// The chart's configuration of a new cluster gets the defaults that the coordinator gives it.
// Whatever else a node is given was accepted before.
Result<void> take_first_document(const JoinInputs& inputs, const ClusterNodes& cluster, bool born,
                                 FileCalls& calls) {
    auto file = settled(inputs.document, inputs, born);
    if (const auto sealed = read_file(inputs.born.parent_path() / kSealedDocument);
        sealed && born) {
        TRY(const auto password, read_file(inputs.pki / kReplicationPassword));
        // Without the key, the chart's configuration is the only one that has the secrets.
        const auto text = unseal_text(*sealed, first_password_file(password));
        file = text ? inputs.secrets / file_name::kDocument : inputs.document;
        TRY_VOID(text ? write_file_durably(file, *text, kPrivateFile, calls) : Result<void>());
    }
    if (!born && !cluster.born_together) {
        TRY(const auto given, read_document(file));
        const auto document = document::with_principal_mapping(
            document::as_new_cluster(given, document::Reach::network), nullptr);
        file = inputs.secrets / file_name::kDocument;
        TRY_VOID(write_file_durably(file, document::to_yaml(document), kPrivateFile, calls));
    }
    TRY([[maybe_unused]] const auto accepted, accept_document(inputs.folder, file, calls));
    return {};
}

// A rollback of the Helm chart can bring back an image whose Kafka cannot read the volume.
Result<void> check_image_can_read(const JoinInputs& inputs, Role role) {
    const auto oldest = read_file(inputs.born.parent_path() / kOldestKafka).value_or("");
    const auto jars = list_jars(inputs.kafka_home);
    const auto version = jars ? program_version(Role::kafka, *jars) : "";
    if (!runs_kafka(role) || oldest.empty() || version.empty() ||
        !document::is_older_minor(version, oldest)) {
        return {};
    }
    return fail(ErrorKind::refused,
                fmt::format("this image has Kafka {}, but the cluster's data needs Kafka {} or "
                            "later; set kafka.version in your values and run `helm upgrade` "
                            "with -f",
                            version, oldest),
                "IMAGE_TOO_OLD");
}

// Whether a log directory on another volume exists.
bool has_data_elsewhere(const fs::path& document_file, int id) {
    const auto document = read_document(document_file);
    return !document ||
           std::ranges::any_of(storage_dirs_of(document->kafka, id), [](const fs::path& dir) {
               std::error_code absent;
               return dir.is_absolute() && fs::exists(dir, absent);
           });
}

// The node waited for a cluster whose volumes were all gone, and a new cluster begins now. Its
// volume holds only what it had prepared for the old one.
Result<void> put_unused_volume_aside(const NodeFolder& folder, FileCalls& calls) {
    const auto aside = folder.root / "volume.unused";
    std::error_code error;
    if (!fs::exists(folder.volume(), error)) {
        return {};
    }
    fs::remove_all(aside, error);
    return rename_durably(folder.volume(), aside, calls);
}

// An image brings its Kafka, whatever ran before. Brokers go on speaking as before, so that there
// is a way back.
Result<void> take_kafka_that_is_there(const JoinInputs& inputs, FileCalls& calls) {
    const auto accepted = load_accepted(inputs.folder);
    const auto kafka = accepted ? find_kafka(inputs.kafka_home, accepted->kafka.version)
                                : std::unexpected(accepted.error());
    const auto version = kafka ? program_version(Role::kafka, kafka->jars) : "";
    if (version.empty() || version == accepted->kafka.version) {
        return {};  // what is wrong is told by the start
    }
    auto changed = *accepted;
    changed.kafka.version = version;
    return write_file_durably(
        inputs.folder.accepted(),
        document::to_yaml(document::with_protocol_kept(*accepted, std::move(changed))),
        kPrivateFile, calls);
}

// What was told of another label is no rack of this one.
Result<void> choose_rack(const JoinInputs& inputs, FileCalls& calls) {
    if (inputs.rack_label.empty()) {
        std::error_code error;
        fs::remove(inputs.folder.machine_rack(), error);
        return error ? std::unexpected(system_error(
                           "cannot remove " + inputs.folder.machine_rack().string(), error.value()))
                     : Result<void>{};
    }
    const auto before = load_machine_rack(inputs.folder);
    return before && before->label == inputs.rack_label
               ? Result<void>{}
               : keep_machine_rack(inputs.folder, {.label = inputs.rack_label, .rack = {}}, calls);
}

}  // namespace

Result<NodeIdentity> join_cluster(const JoinInputs& inputs, FileCalls& calls) {
    const auto& folder = inputs.folder;
    const bool born = !read_file(inputs.born).value_or("").empty();
    const auto nodes_file = settled(inputs.nodes, inputs, born);
    TRY(const auto nodes_text, read_file(nodes_file));
    TRY(const auto cluster, read_nodes(nodes_file, nodes_text));
    const auto* const node =
        inputs.name.empty() ? cluster.on_host(inputs.host) : cluster.named(inputs.name);
    if (node == nullptr) {
        return fail(
            ErrorKind::invalid,
            inputs.name.empty()
                ? fmt::format("{}: no node has the address {}, which is the name of this host",
                              nodes_file.string(), inputs.host)
                : fmt::format("{}: there is no node {}", nodes_file.string(), inputs.name));
    }
    if (is_running(folder)) {
        return fail(ErrorKind::refused, node->name + " is already running", "NODE_RUNNING");
    }
    TRY(auto before, identity_before(folder, cluster, *node));
    if (born) {
        TRY_VOID(check_image_can_read(inputs, node->role));
    } else if (before.never_served) {
        TRY_VOID(put_unused_volume_aside(folder, calls));
        before = {.birth = true};
    }
    std::error_code error;
    const bool is_empty = before.name.empty() && !fs::exists(folder.volume(), error) &&
                          !has_data_elsewhere(settled(inputs.document, inputs, born), node->id);
    const NodeIdentity identity{
        .cluster = cluster.cluster,
        .role = node->role,
        .id = node->id,
        .name = node->name,
        .address = node->address,
        .kafka_home = inputs.kafka_home,
        .java_home = inputs.java_home,
        .zookeepers = cluster.zookeepers(),
        // The coordinator tells of controllers that are newer than this machine's list.
        .quorum = cluster.cluster_id.empty() ? before.quorum : cluster.quorum_for(node->role),
        .birth = before.birth &&
                 (cluster.asks_for_birth(node->role) || (!cluster.born_together && !born)),
        .never_served = born && !cluster.born_together && (is_empty || before.never_served),
        .archive_dir = inputs.archive_dir,
        .secrets_dir = inputs.secrets / node->name};
    TRY_VOID(make_folders(folder.run(), kPrivateFolder));
    TRY_VOID(take_credentials(inputs, calls));
    if (!fs::exists(folder.accepted(), error)) {
        TRY_VOID(take_first_document(inputs, cluster, born, calls));
    }
    TRY_VOID(take_kafka_that_is_there(inputs, calls));
    TRY_VOID(choose_rack(inputs, calls));
    // node.json last: a folder with one is whole.
    for (const auto& [file, content] :
         {std::pair{folder.nodes(), nodes_text}, std::pair{folder.identity(), to_json(identity)}}) {
        TRY([[maybe_unused]] const bool changed,
            update_file_durably(file, content, kPrivateFile, calls));
    }
    return identity;
}

}  // namespace ballast::agent
