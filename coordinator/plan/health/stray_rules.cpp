#include "coordinator/plan/health/stray_rules.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <string>
#include <utility>

#include "common/base/collect.hpp"
#include "common/base/text.hpp"
#include "common/document/protocol_version.hpp"
#include "common/kafka/canary_topic_name.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/health/failing_nodes.hpp"

namespace ballast::coordinator {
namespace {

constexpr const char* kStrayFix =
    "run `ballast diff` to see the differences and `ballast apply` to restore the cluster "
    "configuration, or `ballast operations rollback` after a cancelled change";

Finding stray_finding(const std::vector<std::string>& nodes, const std::vector<std::string>& keys) {
    const auto subject =
        fmt::format("{} {}", join(nodes, ", "), nodes.size() == 1 ? "runs" : "run");
    return {.code = keys.empty() ? kNodeConfigUnknown : kNodeConfigDiffers,
            .severity = keys.empty() ? Severity::info : Severity::warning,
            .message = keys.empty()
                           ? subject +
                                 " a configuration of which there is no record, for example from "
                                 "an old volume"
                           : fmt::format("{} a configuration that differs from the cluster's in {}",
                                         subject, join(keys, ", ")),
            .next_step = kStrayFix,
            .nodes = nodes};
}

// Of the refusals, only a protocol downgrade applies to a single node. Its agent refuses to drop a
// log directory that holds partitions, and an empty one may go.
DocumentChange way_back(const StrayNode& stray, const document::Document& wanted) {
    if (!stray.runs) {
        const document::Change parts{
            .key = "revision", .before = stray.revision, .after = document::revision(wanted)};
        return {.differences = {{.what = document::to_string(parts), .parts = parts}}};
    }
    auto change = compare_documents(*stray.runs, wanted, {}, false);
    std::erase_if(change.differences, [&](const DocumentChange::Difference& difference) {
        return std::ranges::count(stray.keys, difference.parts.key) == 0;
    });
    const auto protocol = fmt::format("kafka.config.{}", document::kProtocolKey);
    std::erase_if(change.refused, [&](const Blocker& refusal) {
        return stray.runs->kafka.version != wanted.kafka.version ||
               std::ranges::count(stray.keys, protocol) == 0 || refusal.key != protocol;
    });
    return change;
}

}  // namespace

std::vector<StrayNode> running_strays(const ClusterView& view) {
    auto strays = view.strays.nodes;
    std::erase_if(strays, [&](const StrayNode& stray) {
        const auto* const node = find_node(view, stray.name);
        return node == nullptr || !is_fresh(view, node->heard) ||
               (node->incarnation.empty() && !is_failing(view, *node)) ||
               node->config_revision != stray.revision;
    });
    return strays;
}

bool holds_replicas(const ClusterView& view, const NodeView& node) {
    const auto& table = view.kafka.partitions;
    const auto broker = table.find_broker(node.id);
    if (node.role != Role::kafka || !broker) {
        return false;
    }
    for (const auto& topic : table.topics()) {
        for (std::size_t i = 0; i < topic.count && topic.name != kafka::kCanaryTopic; ++i) {
            if (std::ranges::count(table.replicas(topic.first + i), *broker) > 0) {
                return true;
            }
        }
    }
    return false;
}

std::vector<std::string> returned_brokers(const ClusterView& view) {
    std::vector<std::string> names;
    for (const auto& stray : running_strays(view)) {
        const auto& node = *find_node(view, stray.name);
        if (node.role != Role::kafka || holds_replicas(view, node)) {
            return {};
        }
        names.push_back(stray.name);
    }
    return has_fresh_metadata(view) && view.strays.settings.empty() ? names
                                                                    : std::vector<std::string>{};
}

std::vector<Finding> stray_findings(const ClusterView& view) {
    if (view.strays.has_operation) {
        return {};
    }
    std::map<std::vector<std::string>, std::vector<std::string>> nodes_by_keys;
    for (const auto& stray : running_strays(view)) {
        nodes_by_keys[stray.keys].push_back(stray.name);
    }
    std::vector<Finding> findings;
    findings.reserve(nodes_by_keys.size() + 1);
    for (const auto& [keys, nodes] : nodes_by_keys) {
        findings.push_back(stray_finding(nodes, keys));
    }
    if (!view.strays.unknown.empty()) {
        findings.push_back(stray_finding(view.strays.unknown, {}));
        findings.back().next_step =
            "upgrade the agents, so that the coordinator can read and compare their configuration";
    }
    auto settings = to_vector(view.strays.settings,
                              [](const auto& setting) { return "kafka.config." + setting.first; });
    if (!settings.empty()) {
        const auto brokers = to_vector(nodes_of(view, Role::kafka), &NodeView::name);
        findings.push_back(stray_finding(brokers, settings));
    }
    return findings;
}

void add_strays(DocumentChange& change, const document::Document& wanted, const ClusterView& view) {
    struct Shared {
        DocumentChange::Difference difference;
        std::vector<std::string> nodes;
    };
    std::map<std::pair<std::string, Role>, Shared> shared;
    for (const auto& stray : running_strays(view)) {
        const auto back = way_back(stray, wanted);
        const auto role = find_node(view, stray.name)->role;
        for (const auto& difference : back.differences) {
            auto& entry =
                shared.try_emplace({difference.what, role}, Shared{difference, {}}).first->second;
            entry.difference.restarts = to_string(role);
            entry.difference.may_lose = entry.difference.may_lose || difference.may_lose;
            entry.difference.less_secure = entry.difference.less_secure || difference.less_secure;
            entry.nodes.push_back(stray.name);
        }
        for (const auto& refusal : back.refused) {
            change.refused.push_back(
                {.code = refusal.code,
                 .message = fmt::format("on {}: {}", stray.name, refusal.message),
                 .node = stray.name});
        }
        if (!back.differences.empty() && std::ranges::count(change.nodes, stray.name) == 0) {
            change.nodes.push_back(stray.name);
        }
    }
    // With the nodes in front, judge_change() never takes one of these for a live setting.
    for (const auto& [key, entry] : shared) {
        change.differences.push_back(entry.difference);
        change.differences.back().what =
            fmt::format("on {}: {}", join(entry.nodes, ", "), entry.difference.what);
    }
}

std::vector<Blocker> check_stray_targets(const ClusterView& view,
                                         const std::vector<PartitionMove>& moves) {
    std::vector<Blocker> blockers;
    for (const auto& stray : running_strays(view)) {
        const auto& node = *find_node(view, stray.name);
        const auto adds_replica = [&](const PartitionMove& move) {
            return std::ranges::count(move.to, node.id) > 0 &&
                   std::ranges::count(move.from, node.id) == 0;
        };
        if (node.role == Role::kafka && std::ranges::any_of(moves, adds_replica)) {
            const auto finding = stray_finding({stray.name}, stray.keys);
            blockers.push_back({.code = finding.code,
                                .message = fmt::format("{}, so it gets no new replicas; {}",
                                                       finding.message, kStrayFix),
                                .node = stray.name});
        }
    }
    return blockers;
}

}  // namespace ballast::coordinator
