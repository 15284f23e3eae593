#include "coordinator/cli/config/render_files.hpp"

#include <algorithm>
#include <filesystem>

#include "common/base/files.hpp"
#include "common/base/properties.hpp"
#include "common/base/text.hpp"
#include "common/document/brokers_listeners.hpp"
#include "common/document/protocol_version.hpp"
#include "common/document/secrets.hpp"
#include "coordinator/admin/node_choice.hpp"
#include "coordinator/admin/temporary_folder.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/host/client/document_file.hpp"
#include "coordinator/platform/local/addresses.hpp"
#include "coordinator/platform/local/kafka_home.hpp"
#include "coordinator/platform/local/node_layout.hpp"
#include "coordinator/platform/local/processes.hpp"
#include "coordinator/platform/local/program_folder.hpp"
#include "coordinator/state/cluster_folder.hpp"
#include "coordinator/state/cluster_index.hpp"
#include "coordinator/state/replication_choice.hpp"

namespace ballast::cli {
namespace {

constexpr const char* kRendered = "rendered";

// The cluster that the document is for, as it is or as `up` would make it.
struct Target {
    ClusterFolder folder;
    std::vector<NodeIdentity> nodes;
};

// The number of combined controllers is fixed when the cluster is created.
QuorumLayout rendered_quorum(const document::Document& document,
                             const std::vector<NodeIdentity>& present) {
    // No rendered file has the cluster id, but a node without one counts as using ZooKeeper.
    QuorumLayout layout{.cluster_id = "AAAAAAAAAAAAAAAAAAAAAQ",
                        .controllers = combined_brokers(document, present)};
    for (const auto& node : present) {
        if (node.quorum.is_used()) {
            layout.cluster_id = node.quorum.cluster_id;
        }
    }
    return layout;
}

// Nodes that exist keep their addresses, which on machines and in Kubernetes are not of a block.
void keep_present_places(NodeIdentity& node, const std::vector<NodeIdentity>& present) {
    const auto keep_address = [&](Role role, int id, std::string& address) {
        const auto same = std::ranges::find(present, node_name(role, id), &NodeIdentity::name);
        if (same != present.end()) {
            address = same->address;
        }
    };
    keep_address(node.role, node.id, node.address);
    for (auto& peer : node.zookeepers) {
        keep_address(Role::zookeeper, peer.id, peer.address);
    }
    for (auto& controller : node.quorum.controllers) {
        keep_address(Role::kafka, controller.id, controller.address);
        keep_address(Role::controller, controller.id, controller.address);
    }
}

Result<Target> target_of(const document::Document& document) {
    LayoutInput input{.block = kFirstBlock,
                      .kafka_home = "/opt/kafka",
                      .kafka_java = "/usr/lib/jvm/java-17",
                      .zookeeper_java = "/usr/lib/jvm/java-17",
                      .archives = {},
                      .secrets = {}};
    TRY(const UserFolders folders, user_folders());
    if (const auto home = find_kafka_home(document.kafka.version, {.cache = folders.cache})) {
        input.kafka_home = *home;
    }
    Target target{.folder = {ClusterIndex(folders.data).default_folder(document.name)},
                  .nodes = {}};
    const auto folder = find_cluster(document.name, {});
    const auto record = folder ? read_record(*folder) : std::unexpected(folder.error());
    std::vector<NodeIdentity> present;
    if (record) {
        target.folder = *folder;
        TRY(present, read_nodes(*folder));
        input.block = record->block;
        input.kafka_home = record->kafka_home;
        if (!record->java_home.empty()) {
            input.kafka_java = record->java_home;
            input.zookeeper_java = record->java_home;
        }
    }
    const auto& controllers_home = document.controllers.jvm.home;
    input.controller_java =
        controllers_home.empty() ? input.kafka_java : std::filesystem::path(controllers_home);
    if (const auto& home = document.kafka.jvm.home; !home.empty()) {
        input.kafka_java = home;
    }
    if (const auto& home = document.zookeeper.jvm.home; !home.empty()) {
        input.zookeeper_java = home;
    }
    input.secrets = present.empty() || present.front().secrets_dir.empty()
                        ? target.folder.root / "secrets"
                        : present.front().secrets_dir.parent_path();
    input.quorum = rendered_quorum(document, present);
    target.nodes = lay_out_nodes(document, input);
    for (auto& node : target.nodes) {
        keep_present_places(node, present);
    }
    return target;
}

// By key and unescaped value, as `diff` judges them.
std::string shown_property_line(std::string_view line) {
    for (const auto& [key, value] : parse_properties(line)) {
        if (const auto shown = document::shown_value(key, value); shown != value) {
            return escape_key(key) + "=" + escape_value(shown);
        }
    }
    return std::string(line);
}

std::string without_secrets(const std::filesystem::path& file, const std::string& content) {
    const bool has_properties = file.extension() == ".properties" || file.extension() == ".cfg";
    std::vector<std::string> lines;
    for (const auto line : split(content, '\n')) {
        lines.push_back(has_properties ? shown_property_line(line)
                                       : document::without_secret(std::string(line)));
    }
    return join(lines, "\n");
}

std::string with_replaced(std::string text, const std::string& from, const std::string& to) {
    for (std::size_t at = text.find(from); at != std::string::npos;
         at = text.find(from, at + to.size())) {
        text.replace(at, from.size(), to);
    }
    return text;
}

// The temporary folder's name in a file stands for the cluster's.
Result<RenderedNode> read_rendered(const std::string& name, const ClusterFolder& temporary,
                                   const ClusterFolder& target) {
    const auto output = temporary.node(name).root / kRendered;
    RenderedNode node{.name = name, .files = {}};
    std::error_code error;
    for (const auto& entry : std::filesystem::recursive_directory_iterator(output, error)) {
        if (entry.is_regular_file()) {
            TRY(const auto content, read_file(entry.path()));
            node.files[entry.path().lexically_relative(output).string()] = without_secrets(
                entry.path(),
                with_replaced(content, temporary.root.string(), target.root.string()));
        }
    }
    if (error) {
        return fail(ErrorKind::io, output.string() + ": " + error.message());
    }
    return node;
}

// Writes what a node's rendering needs and gives its command.
Result<ToolCommand> prepare(const ClusterFolder& temporary, const NodeIdentity& node,
                            const std::filesystem::path& agent) {
    TRY_VOID(write_node(temporary, node));
    const std::filesystem::path folder = temporary.node(node.name).root;
    TRY_VOID(make_folders(folder / kRendered));
    return ToolCommand{.argv = {agent.string(), "render", "--node-dir", folder.string(),
                                "--document", temporary.document().string(), "--output",
                                (folder / kRendered).string()}};
}

}  // namespace

Result<std::vector<RenderedNode>> render_files(const document::Document& document,
                                               const std::string& node) {
    TRY(const auto agent, sibling_program("ballast-agent"));
    TRY(const Target target, target_of(document));
    TRY(const auto nodes,
        choose_nodes(target.nodes, node.empty() ? std::vector<std::string>{} : std::vector{node}));
    const TemporaryFolder temporary;
    if (temporary.path().empty()) {
        return std::unexpected(system_error("cannot create a temporary directory", errno));
    }
    const ClusterFolder cluster{temporary.path()};
    TRY_VOID(make_folders(cluster.nodes()));
    // As `up` and `apply` do, a running cluster keeps its inter-broker protocol and port.
    const auto accepted = accepted_document(document.name);
    TRY_VOID(write_cluster_document(
        cluster, accepted ? document::with_meetings_kept(
                                *accepted, document::with_protocol_kept(*accepted, document))
                          : document));
    std::vector<ToolCommand> commands;
    for (const NodeIdentity& each : nodes) {
        TRY(auto command, prepare(cluster, each, agent));
        commands.push_back(std::move(command));
    }
    TRY_VOID(choose_replication(cluster, false));  // as the next `up` of all nodes would
    const auto outcomes = SystemProcesses().run(commands, [] { return false; });
    std::vector<RenderedNode> out;
    for (std::size_t i = 0; i < nodes.size(); ++i) {
        TRY(const ToolOutcome outcome, outcomes[i]);
        if (outcome.status != 0) {
            return fail(ErrorKind::invalid,
                        nodes[i].name + ": " + std::string(trim(outcome.output)), kInvalidDocument);
        }
        TRY(auto rendered, read_rendered(nodes[i].name, cluster, target.folder));
        out.push_back(std::move(rendered));
    }
    return out;
}

}  // namespace ballast::cli
