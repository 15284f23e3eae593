#include "coordinator/platform/hosts/machine_layout.hpp"

#include <fmt/format.h>

#include <algorithm>

#include <set>
#include "common/base/collect.hpp"
#include "common/base/text.hpp"
#include "common/cluster/roles.hpp"
#include "common/document/migration.hpp"
#include "common/kafka/uuid.hpp"
#include "coordinator/platform/local/node_layout.hpp"

namespace ballast {
namespace {

std::vector<ClusterNode> nodes_of(const document::Document& document) {
    std::vector<ClusterNode> nodes;
    for (const auto role : {Role::zookeeper, Role::controller, Role::kafka}) {
        for (const int id : ids_of(document, role)) {
            nodes.push_back({.name = node_name(role, id), .role = role, .id = id, .address = {}});
        }
    }
    return nodes;
}

// New ones in turn, the first of each role on the first machine; or on the next one that is free.
std::map<std::string, std::string> deal_out(const std::vector<ClusterNode>& nodes,
                                            const Machines& machines, const ClusterNodes& before) {
    std::map<std::string, std::string> machine_of;
    std::set<std::pair<Role, std::string>> taken;
    const auto& all = machines.all;
    for (const auto& node : nodes) {
        const auto* const known = before.named(node.name);
        const auto stays = known == nullptr
                               ? all.end()
                               : std::ranges::find(all, known->address, &Machine::address);
        if (stays != all.end()) {
            machine_of[node.name] = stays->name;
            taken.emplace(node.role, stays->name);
        }
    }
    for (const auto& node : nodes) {
        const auto turn = static_cast<std::size_t>(node.id - kRoles[node.role].first_id);
        for (std::size_t next = 0; !machine_of.contains(node.name); ++next) {
            const auto& name = all[(turn + next) % all.size()].name;
            if (taken.emplace(node.role, name).second || next == all.size()) {
                machine_of[node.name] = name;
            }
        }
    }
    return machine_of;
}

Result<std::map<std::string, std::string>> machine_of_each(const std::vector<ClusterNode>& nodes,
                                                           const Machines& machines,
                                                           const ClusterNodes& before) {
    const auto listed = std::ranges::count_if(
        machines.all, [](const Machine& machine) { return !machine.nodes.empty(); });
    if (listed == 0) {
        return deal_out(nodes, machines, before);
    }
    std::map<std::string, std::string> machine_of;
    for (const auto& machine : machines.all) {
        for (const auto& name : machine.nodes) {
            if (std::ranges::find(nodes, name, &ClusterNode::name) == nodes.end()) {
                return fail(ErrorKind::invalid,
                            fmt::format("line {}: the cluster configuration has no node {}",
                                        machine.line, name));
            }
            if (const auto [other, is_new] = machine_of.emplace(name, machine.name); !is_new) {
                return fail(ErrorKind::invalid, fmt::format("line {}: {} is already assigned to {}",
                                                            machine.line, name, other->second));
            }
        }
    }
    auto missing = to_vector_if(
        nodes, [&](const auto& node) { return !machine_of.contains(node.name); },
        [](const auto& node) { return node.name; });
    return missing.empty() ? Result<std::map<std::string, std::string>>(std::move(machine_of))
                           : fail(ErrorKind::invalid,
                                  fmt::format("no host is assigned to {}: list each node under "
                                              "`nodes:` of a host, or omit `nodes:` on all hosts",
                                              join(missing, ", ")));
}

Result<void> take_racks(const Machines& machines, const ClusterNodes& cluster,
                        document::Document& document) {
    const auto without = std::ranges::find(machines.all, "", &Machine::rack);
    const auto named = std::ranges::count_if(
        machines.all, [](const Machine& machine) { return !machine.rack.empty(); });
    if (named == 0) {
        return {};
    }
    if (without != machines.all.end()) {
        return fail(ErrorKind::invalid,
                    fmt::format("line {}: {} has no rack, but other hosts do: Kafka cannot create "
                                "topics unless all brokers or none have a rack",
                                without->line, without->name));
    }
    document.kafka.racks.clear();
    for (const auto& node : cluster.nodes) {
        if (node.role == Role::kafka) {  // by id, also over a gap
            const auto machine = std::ranges::find(machines.all, node.address, &Machine::address);
            document.kafka.racks.resize(static_cast<std::size_t>(node.id) + 1, machine->rack);
        }
    }
    return {};
}

}  // namespace

Result<MachineLayout> lay_out(const document::Document& document, const Machines& machines,
                              const ClusterNodes& before) {
    MachineLayout layout{.document = document,
                         .cluster = {.cluster = document.name,
                                     .coordinator = {},
                                     .nodes = nodes_of(document),
                                     .born_together = true},
                         .nodes = {},
                         .coordinator = machines.coordinator};
    TRY(const auto machine_of, machine_of_each(layout.cluster.nodes, machines, before));
    for (const auto& machine : machines.all) {
        layout.nodes[machine.name] = {};
    }
    for (auto& node : layout.cluster.nodes) {
        const auto& machine =
            *std::ranges::find(machines.all, machine_of.at(node.name), &Machine::name);
        node.address = machine.address;
        auto& there = layout.nodes[machine.name];
        for (const auto& name : there) {
            const auto& other = *layout.cluster.named(name);
            if (other.role == node.role) {
                return fail(ErrorKind::invalid,
                            fmt::format("{} would run both {} and {}, which listen on the same "
                                        "ports: each of the {} {} nodes needs its own host",
                                        machine.name, name, node.name,
                                        replicas_of(document, node.role), to_string(node.role)));
            }
        }
        there.push_back(node.name);
    }
    // A broker's agent has the usual ports, also where a ZooKeeper server comes or goes.
    for (auto& node : layout.cluster.nodes) {
        node.ports = ByRole<AgentPorts>{
            .kafka = {}, .zookeeper = kSecondAgent, .controller = kThirdAgent}[node.role];
    }
    layout.cluster.coordinator =
        std::ranges::find(machines.all, machines.coordinator, &Machine::name)->address;
    TRY_VOID(take_racks(machines, layout.cluster, layout.document));
    return layout;
}

Result<void> add_quorum(const ClusterNodes& before, const std::string& running_id,
                        MachineLayout& layout) {
    const auto& document = layout.document;
    if (has_zookeeper(document) && !is_migrating(document)) {
        return {};
    }
    auto& cluster = layout.cluster;
    if (before.nodes.empty()) {
        cluster.cluster_id = kafka::Uuid::random().text();
        cluster.voting_brokers =
            document.controllers.replicas > 0 ? 0 : first_controllers(document.kafka.replicas);
        return {};
    }

    cluster.cluster_id = before.cluster_id.empty() ? running_id : before.cluster_id;
    if (cluster.cluster_id.empty()) {
        return fail(ErrorKind::refused,
                    "this cluster directory predates the cluster's KRaft migration: import the "
                    "newest operator bundle with `ballast context add`, then try again");
    }
    cluster.voting_brokers = brokers_vote(document) ? before.voting_brokers : 0;
    if (cluster.voting_brokers > document.kafka.replicas) {
        return fail(ErrorKind::refused,
                    fmt::format("kafka.replicas: {} brokers are also KRaft controllers (combined "
                                "mode) and cannot be removed",
                                cluster.voting_brokers));
    }
    return {};
}

}  // namespace ballast
