// What `up` makes of the environment: which variables stay with nodes, and what JVM options mean.
#include <fmt/format.h>

#include <algorithm>

#include "common/net/address.hpp"
#include "coordinator/cli/up/cluster_start.hpp"
#include "coordinator/platform/local/machine.hpp"

namespace ballast::cli {

Result<void> ClusterStart::read_variables() {
    variables_.clear();
    for (const auto& node : nodes_) {
        auto kept = load_variables(place_.folder.node(node.name).variables());
        if (!kept && kept.error().kind != ErrorKind::not_found && starts_node(node)) {
            return fail(
                ErrorKind::refused,
                fmt::format("{}: cannot determine the environment variables that the JVM of {} was "
                            "started with: delete that file and set the variables again",
                            kept.error().message, node.name));
        }
        variables_.push_back({node.name, node.role, starts_node(node),
                              kept ? std::optional(*std::move(kept)) : std::nullopt});
    }
    return {};
}

std::vector<std::string> ClusterStart::variable_changes() const {
    return cli::variable_changes(variables_, own_environment());
}

std::vector<NodeOptions> ClusterStart::options_now() const {
    const auto environment = own_environment();
    std::vector<NodeOptions> nodes;
    for (const auto& [name, role, starts, kept] : variables_) {
        if (starts) {
            nodes.push_back(options_of(
                node(name), merge_variables(role, environment, kept.value_or(Variables())),
                wanted_));
        }
    }
    return nodes;
}

// Of a node made by a program that kept nothing: what counts now counted then, as far as one knows.
std::vector<NodeOptions> ClusterStart::options_before(const std::vector<NodeOptions>& now) const {
    if (!present_) {
        return {};
    }
    std::vector<NodeOptions> nodes;
    for (const auto& options : now) {
        const auto at = std::ranges::find(variables_, options.node, &NodeVariables::node);
        nodes.push_back(
            options_of(node(options.node), at->kept.value_or(options.variables), *present_));
    }
    return nodes;
}

std::vector<BusyPort> ClusterStart::busy_option_ports(const std::vector<NodeOptions>& nodes) const {
    std::vector<BusyPort> busy;
    for (const auto& options : nodes) {
        // A JVM without its ballast-init has its ports, and gives them back before the next start.
        if (const auto* plan = plan_of(options.node); plan != nullptr && plan->lost_jvm) {
            continue;
        }
        for (const auto& port : options.ports) {
            const auto address = port.address.empty() ? "0.0.0.0" : port.address;
            if (is_ipv4(address)) {
                std::ranges::move(find_busy_ports(options.node, address,
                                                  std::array{ListenPort{port.port, port.use}}),
                                  std::back_inserter(busy));
            }
        }
    }
    return busy;
}

}  // namespace ballast::cli
