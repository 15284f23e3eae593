#include "coordinator/cli/client/chosen_nodes.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "common/agent_api/at_once.hpp"
#include "common/base/text.hpp"
#include "coordinator/admin/agents.hpp"
#include "coordinator/admin/node_choice.hpp"
#include "coordinator/cli/client/bootstrap.hpp"
#include "coordinator/cli/client/cluster_status.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/platform/placed_cluster.hpp"
#include "coordinator/state/cluster_index.hpp"
#include "coordinator/state/helm_release.hpp"

namespace ballast::cli {

namespace {

Result<void> copy_changed_members(const ClusterFolder& folder) {
    constexpr std::chrono::seconds kAnswers{1};
    TRY(const auto coordinator, find_coordinator(folder));
    TRY(const auto hosts, ask_coordinator(coordinator, {.target = "/v1/hosts"}, kAnswers));
    if (!hosts.isMember("changed_members")) {
        return {};
    }
    TRY(const auto members, parse_cluster_nodes(hosts["changed_members"].asString()));
    TRY(const auto known, read_nodes(folder));
    const auto is_member = [&](const NodeIdentity& node) {
        const auto* const member = members.named(node.name);
        return member != nullptr && member->address == node.address;
    };
    if (known.size() == members.nodes.size() && std::ranges::all_of(known, is_member)) {
        return {};
    }
    TRY(const auto present, present_document(coordinator));
    return write_placed_cluster(folder, present.document, members);
}

// The agents' list can be older than the workstation's, so this removes and stores nothing.
std::vector<NodeIdentity> with_members_from_agents(std::vector<NodeIdentity> nodes,
                                                   const agent_api::Agents& agents) {
    const auto members = parse_cluster_nodes(newest_desired_state(nodes, agents).members);
    if (!members) {
        return nodes;
    }
    for (auto& member : node_identities(*members)) {
        if (std::ranges::find(nodes, member.name, &NodeIdentity::name) == nodes.end()) {
            nodes.push_back(std::move(member));
        }
    }
    std::ranges::sort(
        nodes, {}, [](const auto& node) { return std::pair(node.role == Role::kafka, node.id); });
    return nodes;
}

}  // namespace

DesiredState newest_desired_state(const std::vector<NodeIdentity>& nodes,
                                  const agent_api::Agents& agents) {
    const auto ask = [](agent_api::Agent& agent, std::size_t /*index*/) {
        return agent_api::ask_desired_state(agent, std::chrono::seconds{1});
    };
    DesiredState newest;
    for (auto& state : agent_api::ask_each<DesiredState>(agents, nodes, ask)) {
        if (state && state->generation > newest.generation) {
            newest = *std::move(state);
        }
    }
    return newest;
}

Result<std::vector<NodeIdentity>> current_nodes(const ClusterFolder& folder) {
    if (!is_on_machines(folder) || copy_changed_members(folder)) {
        return read_nodes(folder);
    }
    TRY(auto known, read_nodes(folder));
    const auto agents = agents_of(folder);
    return agents ? with_members_from_agents(std::move(known), *agents) : known;
}

Result<ChosenNodes> find_nodes(const ClusterChoice& choice, const std::vector<std::string>& names) {
    TRY(const ClusterFolder folder, find_cluster(choice.name, choice.dir));
    TRY(const auto all, current_nodes(folder));
    if (all.empty() && is_on_machines(folder)) {
        return fail(
            ErrorKind::refused,
            "the cluster has no nodes yet; `ballast hosts` shows how many hosts must still join",
            "WAITING_FOR_HOSTS");
    }
    TRY(auto nodes, choose_nodes(all, names));
    return ChosenNodes{.folder = folder, .nodes = std::move(nodes)};
}

Result<ChosenNodes> find_nodes_of(const ClusterChoice& choice,
                                  const std::vector<std::string>& names, const std::string& role) {
    TRY(auto chosen, find_nodes(choice, names));
    for (const auto& node : chosen.nodes) {
        if (!names.empty() && role != "all" && role != to_string(node.role)) {
            return fail(ErrorKind::invalid,
                        fmt::format("--role {} conflicts with --node {}: omit one of them", role,
                                    node.name));
        }
    }
    return chosen;
}

Result<void> check_bootstrap(const std::string& bootstrap, const ClusterChoice& choice) {
    if (bootstrap.empty()) {
        return {};
    }
    TRY(const auto cluster, find_nodes(choice, {}));
    for (const auto server : split(bootstrap, ',')) {
        const auto host = server.substr(0, server.rfind(':'));
        const bool is_here = host == "localhost" || host == "127.0.0.1" || host == "[::1]";
        if (is_here ||
            std::ranges::find(cluster.nodes, host, &NodeIdentity::address) != cluster.nodes.end()) {
            return {};
        }
    }
    return fail(
        ErrorKind::invalid,
        fmt::format("{} is not a broker of cluster {} ({}): omit the address, select another "
                    "cluster with --name, or use `ballast kafka TOOL --bootstrap-server {}`",
                    bootstrap, cluster.nodes.front().cluster, bootstrap_of(cluster.nodes),
                    bootstrap));
}

}  // namespace ballast::cli
