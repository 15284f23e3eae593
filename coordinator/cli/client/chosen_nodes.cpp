#include "coordinator/cli/client/chosen_nodes.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "common/base/text.hpp"
#include "coordinator/admin/node_choice.hpp"
#include "coordinator/cli/client/bootstrap.hpp"
#include "coordinator/cli/client/cluster_status.hpp"
#include "coordinator/state/cluster_index.hpp"

namespace ballast::cli {

Result<ChosenNodes> find_nodes(const ClusterChoice& choice, const std::vector<std::string>& names) {
    TRY(const ClusterFolder folder, find_cluster(choice.name, choice.dir));
    TRY(const auto all, read_nodes(folder));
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
