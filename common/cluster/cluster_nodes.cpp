#include "common/cluster/cluster_nodes.hpp"

#include <fmt/format.h>
#include <json/value.h>

#include <algorithm>
#include <set>

#include "common/base/files.hpp"
#include "common/base/json.hpp"
#include "common/base/json_array.hpp"
#include "common/net/address.hpp"

namespace ballast {
namespace {

constexpr std::int64_t kSchema = 1;

Result<std::uint16_t> port_in(const JsonView& view, const char* name) {
    TRY(const auto port, view.integer(name));
    return port > 0 && port <= UINT16_MAX
               ? Result<std::uint16_t>(static_cast<std::uint16_t>(port))
               : fail(ErrorKind::invalid, fmt::format("{} is not a valid port: {}", name, port));
}

Result<ClusterNode> parse_node(const JsonView& view) {
    TRY_VOID(view.only({"name", "role", "id", "address", "ports"}));
    ClusterNode node;
    TRY(node.name, view.string("name"));
    TRY(const auto role, view.string("role"));
    TRY(node.role, parse_role(role));
    TRY(const auto id, view.integer("id"));
    node.id = static_cast<int>(id);
    TRY(node.address, address_in(view));
    if (view.has("ports")) {
        TRY(const auto ports, view.object("ports"));
        TRY_VOID(ports.only({"agent", "probes", "metrics"}));
        TRY(node.ports.control, port_in(ports, "agent"));
        TRY(node.ports.probes, port_in(ports, "probes"));
        TRY(node.ports.metrics, port_in(ports, "metrics"));
    }
    return node;
}

}  // namespace

std::string host_of(const std::string& address) {
    return address.substr(0, address.find('.'));
}

KafkaQuorum ClusterNodes::quorum_for(Role role) const {
    if (cluster_id.empty() || role == Role::zookeeper) {
        return {};
    }
    KafkaQuorum quorum{.cluster_id = cluster_id,
                       .controllers = of_role(Role::controller),
                       .brokers = of_role(Role::kafka)};
    for (const auto& broker : quorum.brokers) {
        if (broker.id < voting_brokers) {
            quorum.controllers.push_back(broker);
        }
    }
    return quorum;
}

bool ClusterNodes::asks_for_birth(Role role) const {
    return role == Role::zookeeper ? born_together : !cluster_id.empty();
}

std::vector<NodeAddress> ClusterNodes::of_role(Role role) const {
    std::vector<NodeAddress> peers;
    for (const auto& node : nodes) {
        if (node.role == role) {
            peers.push_back({node.id, node.address});
        }
    }
    return peers;
}

const ClusterNode* ClusterNodes::on_host(std::string_view host) const {
    const auto found = std::ranges::find_if(nodes, [&](const ClusterNode& node) {
        const std::string_view address = node.address;
        return address.starts_with(host) &&
               (address.size() == host.size() || address[host.size()] == '.');
    });
    return host.empty() || found == nodes.end() ? nullptr : &*found;
}

const ClusterNode* ClusterNodes::named(std::string_view name) const {
    const auto found = std::ranges::find(nodes, name, &ClusterNode::name);
    return found == nodes.end() ? nullptr : &*found;
}

Result<std::vector<ClusterNode>> nodes_in(const JsonView& object) {
    TRY(const auto entries, object.objects("nodes"));
    std::vector<ClusterNode> nodes;
    std::set<std::string> names;
    std::set<std::pair<Role, int>> ids;
    for (const auto& entry : entries) {
        TRY(auto node, parse_node(entry));
        if (!names.insert(node.name).second || !ids.emplace(node.role, node.id).second) {
            return fail(ErrorKind::invalid, fmt::format("/nodes: {} ({} {}) appears twice",
                                                        node.name, to_string(node.role), node.id));
        }
        nodes.push_back(std::move(node));
    }
    return nodes;
}

Result<ClusterNodes> parse_cluster_nodes(std::string_view json) {
    TRY(const auto root, parse_json(json));
    const JsonView view(root);
    TRY(const auto schema, view.integer("schema"));
    if (schema != kSchema) {
        return fail(ErrorKind::invalid, fmt::format("/schema: this version of Ballast reads schema "
                                                    "{}, not {}; a newer version may be required",
                                                    kSchema, schema));
    }
    TRY_VOID(view.only({"schema", "cluster", "coordinator", "nodes", "born_together", "cluster_id",
                        "voting_brokers"}));
    ClusterNodes cluster;
    TRY(cluster.cluster, view.string("cluster"));
    TRY(cluster.coordinator, view.string_or("coordinator", ""));
    if (!cluster.coordinator.empty()) {
        TRY_VOID(check_address(cluster.coordinator));
    }
    TRY(cluster.born_together, view.boolean_or("born_together", false));
    TRY(cluster.nodes, nodes_in(view));
    TRY(cluster.cluster_id, view.string_or("cluster_id", ""));
    if (view.has("cluster_id") && !is_cluster_id(cluster.cluster_id)) {
        return fail(ErrorKind::invalid, "/cluster_id: expected letters, digits, - and _");
    }
    if (view.has("voting_brokers")) {
        TRY(const auto voting, view.integer("voting_brokers"));
        if (voting < 0 || voting > std::ssize(cluster.of_role(Role::kafka))) {
            return fail(ErrorKind::invalid, "/voting_brokers: expected 0 to the number of brokers");
        }
        cluster.voting_brokers = static_cast<int>(voting);
    }
    return cluster;
}

Json::Value to_json_value(const ClusterNode& node) {
    Json::Value entry;
    entry["name"] = node.name;
    entry["role"] = std::string(to_string(node.role));
    entry["id"] = node.id;
    entry["address"] = node.address;
    if (node.ports != AgentPorts{}) {
        entry["ports"]["agent"] = node.ports.control;
        entry["ports"]["probes"] = node.ports.probes;
        entry["ports"]["metrics"] = node.ports.metrics;
    }
    return entry;
}

std::string to_json(const ClusterNodes& cluster) {
    Json::Value root;
    root["schema"] = kSchema;
    root["cluster"] = cluster.cluster;
    if (!cluster.coordinator.empty()) {
        root["coordinator"] = cluster.coordinator;
    }
    if (cluster.born_together) {
        root["born_together"] = true;
    }
    if (!cluster.cluster_id.empty()) {
        root["cluster_id"] = cluster.cluster_id;
        root["voting_brokers"] = cluster.voting_brokers;
    }
    root["nodes"] = json_array(cluster.nodes, [](const auto& node) { return to_json_value(node); });
    return to_json(root, true) + "\n";
}

Result<NodeIdentity> read_identity(const NodeFolder& folder) {
    TRY(const auto text, read_file(folder.identity()));
    auto identity = parse_node_identity(text);
    if (!identity) {
        return std::unexpected(in_context(std::move(identity).error(), folder.identity().string()));
    }
    const auto nodes = read_file(folder.nodes());
    if (!nodes) {
        return nodes.error().kind == ErrorKind::not_found ? std::move(identity)
                                                          : std::unexpected(nodes.error());
    }
    const auto cluster = parse_cluster_nodes(*nodes);
    if (!cluster) {
        return std::unexpected(in_context(cluster.error(), folder.nodes().string()));
    }
    if (const auto* const node = cluster->named(identity->name)) {
        identity->ports = node->ports;
    }
    // A local cluster has no nodes.json.
    identity->deployment = cluster->born_together ? Deployment::hosts : Deployment::kubernetes;
    return identity;
}

}  // namespace ballast
