#include "coordinator/state/cluster_folder.hpp"

#include <json/json.h>

#include <algorithm>
#include <tuple>

#include "common/agent_api/members.hpp"
#include "common/base/files.hpp"
#include "common/cluster/cluster_nodes.hpp"
#include "coordinator/model/agentless_errors.hpp"

namespace ballast {
namespace {

// The coordinator of an attached cluster keeps this list up to date.
Result<std::vector<NodeIdentity>> read_attached_nodes(const ClusterFolder& folder) {
    TRY(const auto text, read_file(folder.coordinator_identity()));
    TRY(const auto root, parse_json(text));
    TRY(const auto cluster, JsonView(root).string("cluster"));
    TRY(const auto members, nodes_in(JsonView(root)));
    std::vector<NodeIdentity> nodes;
    for (const auto& node : members) {
        nodes.push_back({.cluster = cluster,
                         .role = node.role,
                         .id = node.id,
                         .name = node.name,
                         .address = node.address,
                         .ports = node.ports});
    }
    return nodes;
}

}  // namespace

std::filesystem::path canonical_folder(const std::filesystem::path& path) {
    std::error_code error;
    const auto absolute = std::filesystem::absolute(path, error);
    const auto canonical = std::filesystem::weakly_canonical(absolute, error);
    const auto folder = error ? absolute.lexically_normal() : canonical;
    return folder.has_filename() ? folder : folder.parent_path();
}

bool is_attached(const ClusterFolder& folder) {
    return is_present(folder.attachment());
}

void members(auto& json, ClusterRecord& record) {
    json.required("name", record.name);
    json.required("created", record.created);
    json.required("block", record.block);
    json.required("kafka_home", record.kafka_home);
    json.required("java_home", record.java_home);
    json("born", record.born);
    json.if_any("purging", record.purging);
}

Result<ClusterRecord> read_record(const ClusterFolder& folder) {
    const auto text = read_file(folder.record());
    if (!text && text.error().kind == ErrorKind::not_found) {
        return fail(ErrorKind::not_found, "there is no cluster in " + folder.root.string());
    }
    TRY_VOID(text);
    return in_context(agent_api::read_message<ClusterRecord>(*text), folder.record().string());
}

std::string to_json(const ClusterRecord& record) {
    return to_json(agent_api::to_object(record), true) + "\n";
}

Result<void> write_record(const ClusterFolder& folder, const ClusterRecord& record,
                          FileCalls& calls) {
    TRY_VOID(update_file_durably(folder.record(), to_json(record), kPrivateFile, calls));
    return {};
}

Result<document::Document> read_cluster_document(const ClusterFolder& folder) {
    if (is_attached(folder)) {
        return needs_agents();
    }
    TRY(const auto text, read_file(folder.document()));
    return document::to_result(document::read_accepted(text, folder.document().string()));
}

Result<std::string> storable_text(const document::Document& document) {
    auto text = document::to_yaml(document);
    if (const auto read = document::read_accepted(text, ""); !read) {
        return fail(ErrorKind::refused,
                    "the new cluster configuration was not stored, because it is invalid:\n" +
                        document::to_lines(read.error()));
    }
    return text;
}

Result<void> write_cluster_document(const ClusterFolder& folder, const document::Document& document,
                                    FileCalls& calls) {
    TRY(const auto text, storable_text(document));
    TRY_VOID(update_file_durably(folder.document(), text, kPrivateFile, calls));
    return {};
}

Result<std::vector<NodeIdentity>> read_nodes(const ClusterFolder& folder) {
    if (is_attached(folder)) {
        return read_attached_nodes(folder);
    }
    std::vector<NodeIdentity> nodes;
    std::error_code error;
    for (const auto& entry : std::filesystem::directory_iterator(folder.nodes(), error)) {
        if (auto node = read_identity({entry.path()})) {
            nodes.push_back(*std::move(node));
        }
    }
    if (error && error != std::errc::no_such_file_or_directory) {
        return std::unexpected(
            system_error("cannot read " + folder.nodes().string(), error.value()));
    }
    std::ranges::sort(nodes, {}, [](const NodeIdentity& node) {
        return std::tuple(node.role == Role::kafka, node.id);
    });
    return nodes;
}

Result<void> write_node(const ClusterFolder& folder, const NodeIdentity& identity,
                        FileCalls& calls) {
    const auto node = folder.node(identity.name);
    for (const auto& path : {node.pki(), node.run(), node.log(), node.volume()}) {
        TRY_VOID(make_folders(path, kPrivateFolder));
    }
    TRY_VOID(update_file_durably(node.identity(), to_json(identity), kPrivateFile, calls));
    return {};
}

}  // namespace ballast
