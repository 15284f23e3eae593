#include "coordinator/cli/client/cluster_status.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "common/agent_api/at_once.hpp"
#include "coordinator/cli/client/bootstrap.hpp"

namespace ballast::cli {
namespace {

NodeStatus unknown(const NodeIdentity& node, std::string code, std::string reason) {
    NodeStatus row;
    row.name = node.name;
    row.role = node.role;
    row.id = node.id;
    row.state = node_state::kUnknown;
    row.code = std::move(code);
    row.reason = std::move(reason);
    row.address = node.address;
    return row;
}

NodeStatus to_status(const NodeIdentity& node, const agent_api::NodeReport& report) {
    NodeStatus row{.name = node.name,
                   .role = node.role,
                   .id = node.id,
                   .state = report.state,
                   .ready = report.ready,
                   .code = report.code,
                   .reason = report.reason,
                   .since = report.since == WallTime{} ? "" : to_rfc3339(report.since),
                   .pid = report.pid,
                   .agent_pid = report.agent_pid,
                   .address = node.address,
                   .restarts = static_cast<std::int64_t>(report.restarts),
                   .heap_bytes = report.heap_bytes,
                   .rss_bytes = report.rss_bytes,
                   .config_revision = report.config_revision,
                   .warnings = report.conditions,
                   .drained = report.drained.value_or(false),
                   .agent_version = report.versions.agent};
    // A node on its way has words of its own.
    if (row.ready && row.code.empty() && !row.warnings.empty()) {
        row.code = row.warnings.front().finding.code;
        row.reason = row.warnings.front().finding.reason;
    }
    return row;
}

}  // namespace

NodeStatus node_status(const NodeIdentity& node, const Result<agent_api::NodeReport>& report,
                       const InitSighting& init) {
    if (!report && report.error().kind == ErrorKind::invalid) {
        return unknown(node, "BAD_ANSWER",
                       "its agent sent an invalid response: " + report.error().message);
    }
    if (!report && !init.lives && init.lost_jvm != 0) {
        auto row = unknown(node, "INIT_LOST",
                           fmt::format("its ballast-init was killed, and its JVM (process {}) is "
                                       "running unsupervised; run `ballast up` to fix this",
                                       init.lost_jvm));
        row.pid = init.lost_jvm;
        return row;
    }
    if (!report && !init.lives && !init.stopped.empty()) {
        auto row =
            unknown(node, "NODE_DOWN", "stopped by `ballast down`; run `ballast up` to start it");
        row.state = node_state::kStopped;
        row.since = init.stopped;
        return row;
    }
    if (!report && !init.lives) {
        return unknown(node, "NODE_DOWN", "its ballast-init is not running");
    }
    if (!report) {
        return unknown(node, "AGENT_UNREACHABLE",
                       "its agent is not responding: " + report.error().message);
    }
    return to_status(node, *report);
}

ClusterStatus cluster_status(const std::string& cluster, const std::vector<NodeIdentity>& nodes,
                             const agent_api::Agents& agents, const InitProbe& inits) {
    ClusterStatus status{.cluster = cluster, .bootstrap = bootstrap_of(nodes), .nodes = {}};
    const auto reports = agent_api::ask_nodes(agents, nodes);
    for (std::size_t i = 0; i < nodes.size(); ++i) {
        const auto init = reports[i] ? InitSighting{.lives = true} : inits.look(nodes[i]);
        status.nodes.push_back(node_status(nodes[i], reports[i], init));
    }
    return status;
}

std::string version_difference(const ClusterStatus& status,
                               const std::string& coordinator_version) {
    std::map<std::string, std::vector<std::string>> names_by_version;
    for (const NodeStatus& node : status.nodes) {
        if (!node.agent_version.empty() && node.agent_version != coordinator_version) {
            names_by_version[node.agent_version].push_back(node.name);
        }
    }
    if (names_by_version.empty()) {
        return {};
    }
    auto warning = "Ballast versions differ: the coordinator runs " + coordinator_version;
    for (const auto& [other, names] : names_by_version) {
        warning += names.size() == 1
                       ? fmt::format("; the agent of {} runs {}", names.front(), other)
                       : fmt::format("; the agents of {} run {}", fmt::join(names, ", "), other);
    }
    return warning;
}

int exit_code(const ClusterStatus& status) {
    if (std::ranges::none_of(status.nodes, &NodeStatus::known)) {
        return 3;
    }
    return std::ranges::all_of(status.nodes, &NodeStatus::ready) ? 0 : 1;
}

}  // namespace ballast::cli
