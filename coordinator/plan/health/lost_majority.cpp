#include "coordinator/plan/health/lost_majority.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "common/base/text.hpp"
#include "coordinator/model/node_symptoms.hpp"
#include "coordinator/plan/ensemble.hpp"
#include "coordinator/plan/evidence.hpp"

namespace ballast::coordinator {
namespace {

// The others may be down, or run on a new disk that has the log but no vote yet.
Finding too_few_seek_a_leader(std::vector<std::string> voters,
                              const std::vector<std::string>& seeking, const std::string& port,
                              bool may_recover) {
    std::erase_if(voters,
                  [&](const std::string& name) { return std::ranges::count(seeking, name) > 0; });
    return {.code = kVotersDisconnected,
            .severity = Severity::critical,
            .message = fmt::format(
                "the controller quorum has no majority: {} cannot elect a leader without {}",
                join(seeking, ", "), join(voters, ", ")),
            .next_step = fmt::format(
                "start the controllers that are down, with their own disks, and check that the "
                "network allows {} between them{}",
                port,
                may_recover ? ". If disks were lost or replaced, `ballast quorum recover "
                              "--dry-run` shows whether a majority is left"
                            : ". If a host is permanently lost, see docs/disaster-recovery.md"),
            .blocks_restart = true,
            .nodes = std::move(voters)};
}

}  // namespace

bool has_controller_role(const NodeView& node) {
    if (node.role != Role::kafka) {
        return node.role == Role::controller;
    }
    return node.controllers && !node.controllers->empty() &&
           std::ranges::count(split(*node.controllers, ','), node.address) > 0;
}

bool should_vote(const ClusterView& view, const NodeView& node) {
    return has_controller_role(node) &&
           (node.role != Role::kafka ||
            (view.zookeeper.empty() && nodes_of(view, Role::controller).empty()));
}

std::vector<Finding> find_lost_majority(const ClusterView& view) {
    const auto has_copy = [](const NodeView& node) {
        return node.born == true && node.metadata_log_empty == false;
    };
    if (!view.zookeeper.empty() || has_fresh_quorum(view) || leading_controller(view) != nullptr ||
        std::ranges::none_of(view.nodes, has_copy)) {
        return {};
    }
    const auto& known = view.kafka.quorum.voters;
    auto voters = known.size();
    std::vector<std::string> empty;
    for (const auto& node : view.nodes) {
        const auto* const voter = find_voter(view, node.id);
        if (known.empty() ? !has_controller_role(node) : voter == nullptr) {
            continue;
        }
        if (known.empty() && node.controllers) {
            voters = std::max(voters, split(*node.controllers, ',').size());
        }
        if (is_fresh(view, node.heard) &&
            (node.metadata_log_empty == true || (voter != nullptr && voter->has_left))) {
            empty.push_back(node.name);
        }
    }
    if (empty.empty() || 2 * empty.size() < voters) {
        return {};
    }
    return {{.code = "CONTROLLER_DISKS_LOST",
             .severity = Severity::critical,
             .message = fmt::format(
                 "the metadata log is gone on {}, so the controllers cannot form a majority",
                 join(empty, ", ")),
             .next_step = "mount or restore the original disks; only if they are permanently lost, "
                          "run `ballast quorum recover --dry-run`",
             .blocks_restart = true,
             .nodes = empty}};
}

void add_disconnected_voters(const ClusterView& view, std::vector<Finding>& findings) {
    const auto explains = [](const Finding& finding) {
        return finding.code == "CONTROLLER_DISKS_LOST" || finding.code == "CONTROLLERS_NO_MAJORITY";
    };
    if (has_fresh_quorum(view) || std::ranges::any_of(findings, explains)) {
        return;
    }
    const auto& known = view.kafka.quorum.voters;
    std::vector<std::string> voters;
    std::size_t silent = 0;
    std::vector<std::string> running;
    std::vector<std::string> seeking;
    std::int32_t port = 0;
    for (const auto& node : view.nodes) {
        if (node.role == Role::zookeeper ||
            (known.empty() ? !should_vote(view, node) : find_voter(view, node.id) == nullptr)) {
            continue;
        }
        voters.push_back(node.name);
        if (!is_fresh(view, node.heard)) {
            ++silent;
        } else if (!node.incarnation.empty()) {
            running.push_back(node.name);
            if (find_symptom(node, agent_api::kVoterWithoutLeader) != nullptr) {
                seeking.push_back(node.name);
                port = node.symptoms->controller_ports.value_or(agent_api::ControllerPorts{}).used;
            }
        }
    }
    // One voter alone may be the only one that is cut off. A silent one may be part of a majority.
    if (seeking.empty() || 2 * (running.size() - seeking.size() + silent) > voters.size()) {
        return;
    }
    const auto where = port == 0 ? "the controller listener's port" : fmt::format("port {}", port);
    if (2 * seeking.size() <= voters.size()) {
        // The recovery would count a voter that is only cut off as lost.
        const bool may_recover = silent == 0 && view.zookeeper.empty();
        findings.push_back(too_few_seek_a_leader(std::move(voters), seeking, where, may_recover));
        return;
    }
    findings.push_back(
        {.code = kVotersDisconnected,
         .severity = Severity::critical,
         .message = fmt::format(
             "the controller quorum has no majority: {} of {} voters are running, "
             "but cannot reach each other; {} keep{} looking for a leader",
             running.size(), voters.size(), join(seeking, ", "), seeking.size() == 1 ? "s" : ""),
         .next_step = fmt::format(
             "check that the network, the firewalls and any NetworkPolicy allow {} between {}. If "
             "they do, run `ballast logs {} --since 10m --level WARN` to look for TLS or login "
             "errors. A restart does not help",
             where, join(running, ", "), seeking.front()),
         .blocks_restart = true,
         .nodes = running});
}

}  // namespace ballast::coordinator
