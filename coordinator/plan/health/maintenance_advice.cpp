#include "coordinator/plan/health/maintenance_advice.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <optional>
#include <string_view>

#include "common/agent_api/stop_purpose.hpp"
#include "common/agent_api/symptoms.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/health/node_findings.hpp"
#include "coordinator/plan/stops/settled.hpp"

namespace ballast::coordinator {
namespace {

// These name no node, and advise starting the brokers that are down.
constexpr std::array<std::string_view, 4> kAboutMissingBrokers{
    "OFFLINE_PARTITIONS", "UNDER_MIN_ISR", "AT_MIN_ISR", "UNDER_REPLICATED"};

// Returns the node's host if a maintenance explains why the node is down.
std::string host_down_for_maintenance(const ClusterView& view, const NodeView& node) {
    const auto open = view.own.in_maintenance.find(node.name);
    const bool is_heard = is_fresh(view, node.heard);
    if (open != view.own.in_maintenance.end()) {
        return !is_heard || node.intent == "stopped" ? open->second : "";
    }
    return is_heard ? agent_api::host_in_maintenance(node.stopped_for) : "";
}

std::vector<const NodeView*> nodes_to_start(const ClusterView& view, const Finding& finding) {
    std::vector<const NodeView*> nodes;
    if (std::ranges::count(kAboutMissingBrokers, finding.code) > 0) {
        nodes = nodes_of(view, Role::kafka);
        std::erase_if(nodes, [&](const auto* node) { return is_registered(view.kafka, node->id); });
    } else if (finding.code == "NODE_NOT_READY" || finding.code == "NODE_SILENT" ||
               finding.code.ends_with("_NO_SPARE") || finding.code.ends_with("_NO_MAJORITY")) {
        for (const auto& name : finding.nodes) {
            if (const auto* const node = find_node(view, name)) {
                nodes.push_back(node);
            }
        }
    }
    return nodes;
}

std::string way_to_start(const ClusterView& view, const NodeView& node) {
    if (const auto host = host_down_for_maintenance(view, node); !host.empty()) {
        return fmt::format("run `ballast maintenance end {}` once that host is ready", host);
    }
    if (!is_fresh(view, node.heard)) {
        return fmt::format("bring the host of {} back", node.name);
    }
    return fmt::format("run `ballast node {} {}`", node.intent == "stopped" ? "start" : "show",
                       node.name);
}

// A replica that is down and still in the ISR is sure to become the leader.
std::optional<Stall> find_leaderless(const ClusterView& view, const NodeView& broker) {
    const auto& table = view.kafka.partitions;
    const auto index = table.find_broker(broker.id);
    for (std::size_t place = 0; index && place < table.partitions(); ++place) {
        const auto partition = table.at(place);
        if (partition.leader >= 0 || partition.is_canary ||
            std::ranges::count(partition.replicas, *index) == 0) {
            continue;
        }
        const NodeView* down = nullptr;
        for (std::size_t i = 0; i < partition.replicas.size(); ++i) {
            const auto* const other = find_broker(view, table.brokers()[partition.replicas[i]]);
            if (other != nullptr && !is_registered(view.kafka, other->id) &&
                (down == nullptr || (partition.isr >> i & 1U) != 0)) {
                down = other;
            }
        }
        return Stall{down == nullptr
                         ? table.name(place) + " has no leader; run `ballast health` to see why"
                         : fmt::format("{} has no leader, because {} is down; {}",
                                       table.name(place), down->name, way_to_start(view, *down)),
                     true};
    }
    return std::nullopt;
}

// A finding about one of the partitions knows more than one about the whole broker.
std::optional<Stall> find_replication_fault(const ClusterView& view, const NodeView& broker,
                                            const NamedPartitions& behind) {
    std::optional<Stall> found;
    for (const auto& finding : find_node_symptoms(view)) {
        Stall stall{fmt::format("{}; {}", finding.message, finding.next_step), true};
        if (finding.code == agent_api::kReplicaDamaged &&
            std::ranges::find_first_of(finding.partitions.names, behind.names) !=
                finding.partitions.names.end()) {
            return stall;
        }
        if (std::ranges::count(finding.nodes, broker.name) > 0 &&
            (finding.code == agent_api::kReplicationFailed ||
             finding.code == agent_api::kLeaderUnreachable || finding.code == "LOG_DIR_OFFLINE")) {
            found = stall;
        }
    }
    return found;
}

}  // namespace

void advise_on_maintenance(const ClusterView& view, std::vector<Finding>& findings) {
    for (auto& finding : findings) {
        std::string advice;
        bool has_other_nodes = false;
        for (const auto* const node : nodes_to_start(view, finding)) {
            const auto host = host_down_for_maintenance(view, *node);
            has_other_nodes = has_other_nodes || host.empty();
            if (!host.empty()) {
                advice = fmt::format(
                    "{0} is down for the maintenance of host {1}; run `ballast maintenance end "
                    "{1}` once the host is ready",
                    node->name, host);
            }
        }
        if (!advice.empty()) {
            finding.next_step =
                has_other_nodes ? fmt::format("{}. For the others: {}", advice, finding.next_step)
                                : advice;
        }
    }
}

Stall explain_not_serving(const NodeView& node) {
    return {
        fmt::format("{} is {}{}{}; {}", node.name, node.state, node.reason.empty() ? "" : ": ",
                    node.reason,
                    node.next_step.empty() ? fmt::format("run `ballast node show {}`", node.name)
                                           : node.next_step),
        node.state == node_state::kHeld};
}

Stall explain_out_of_sync(const ClusterView& view, const NodeView& broker) {
    const auto behind = catching_up(view.kafka.partitions, broker.id);
    const auto cause = find_leaderless(view, broker).or_else([&] {
        return find_replication_fault(view, broker, behind);
    });
    if (cause) {
        return {
            fmt::format("{} cannot catch up on {}: {}", broker.name, words(behind), cause->message),
            true};
    }
    return {
        fmt::format("{0} is still out of sync in {1}; a large partition can take this long, "
                    "and otherwise `ballast logs {0} --level WARN` shows replication errors",
                    broker.name, words(behind))};
}

}  // namespace ballast::coordinator
