#include "coordinator/plan/changes/controller_switch.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <tuple>

#include "common/agent_api/symptoms.hpp"
#include "common/document/controller_listeners.hpp"
#include "common/document/protocol_version.hpp"
#include "coordinator/plan/ensemble.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/health/stray_rules.hpp"

namespace ballast::coordinator {
namespace {

// In these versions, a follower never announces a new listener.
bool announces_listeners(const document::Document& document) {
    const auto minor = document::minor_version(document.kafka.version);
    return !minor.starts_with("3.") && minor != "4.0";
}

agent_api::ControllerPorts controller_ports_of(const NodeView& node) {
    return node.symptoms ? node.symptoms->controller_ports.value_or(agent_api::ControllerPorts{})
                         : agent_api::ControllerPorts{};
}

bool is_serving_now(const ClusterView& view, const NodeView& node) {
    return is_fresh(view, node.heard) && node.ready;
}

bool has_yet_to_switch(const ClusterView& view, const NodeView& node,
                       const document::Security& next) {
    const int used = controller_ports_of(node).used;
    return is_serving_now(view, node) &&
           (used == 0 ? next.replication_moves : used != next.controller_port);
}

void check_announced(const ClusterView& view, int port, std::vector<Blocker>& blockers) {
    const auto& quorum = view.kafka.quorum;
    if (quorum.voters.empty()) {
        blockers.push_back({.code = "CONTROLLERS_SILENT",
                            .message = "no broker reports the voters of the controller quorum"});
    }
    for (const auto& voter : quorum.voters) {
        const auto known = quorum.ports.of_voters.find(voter.id);
        if (known == quorum.ports.of_voters.end() || !known->second.contains(port)) {
            blockers.push_back(
                {.code = "CONTROLLER_PORT_UNKNOWN",
                 .message = fmt::format("voter {} has not announced port {} to the quorum",
                                        voter.id, port)});
        }
    }
}

// A controller that is down refuses every login, and the rules for stopping a node consider that.
void check_logins(const ClusterView& view, const NodeView& node, int port,
                  std::vector<Blocker>& blockers) {
    const auto ports = controller_ports_of(node);
    if (ports.tested != port) {
        blockers.push_back({.code = "CONTROLLER_PORT_UNKNOWN",
                            .message = fmt::format("{} has not tested port {} of the controllers",
                                                   node.name, port),
                            .node = node.name});
        return;
    }
    for (const auto& [id, reason] : ports.failed) {
        const auto controller = std::ranges::find(view.nodes, id, &NodeView::id);
        if (controller != view.nodes.end() && is_serving_now(view, *controller)) {
            blockers.insert(blockers.begin(),
                            {.code = kControllerPortBlocked,
                             .message = fmt::format("{} cannot log in to port {} of {} ({})",
                                                    node.name, port, controller->name, reason),
                             .node = node.name});
        }
    }
}

}  // namespace

std::optional<Blocker> controller_switch_refusal(const document::Document& from,
                                                 const document::Document& to,
                                                 const ClusterView& view) {
    const auto refusal = [](const std::string& why) {
        return Blocker{.code = "NOT_WHILE_IT_RUNS", .message = "tls.replication: " + why};
    };
    const bool switches = from.security.replication_tls != to.security.replication_tls &&
                          (!has_zookeeper(from) || is_migrating(from));
    auto opened = to;
    opened.security.replication_moves = to.security.replication_moves || switches;
    if (const auto* const listener = in_controllers_way(opened)) {
        return Blocker{
            .code = "PORT_TAKEN",
            .message = fmt::format(
                "kafka.listeners: the controllers need the names controller and controller2, and "
                "ports 9087 and 9088; first give listener {} another name or port",
                listener->name)};
    }
    if (!switches) {
        return std::nullopt;
    }
    if (is_migrating(from)) {
        return refusal(
            "it cannot change during a KRaft migration; run `ballast migrate revert` first, or "
            "finish the migration");
    }
    if (is_splitting(from)) {
        return refusal(
            "it cannot change during the move to dedicated controllers; finish that move first");
    }
    if (!announces_listeners(from) || !announces_listeners(to)) {
        return refusal(fmt::format(
            "a running KRaft cluster can switch only with Kafka 4.1 or later; upgrade Kafka first, "
            "in a change of its own. Otherwise, {}",
            remedy(view.own.deployment, Remedy::change_with_downtime)));
    }
    return std::nullopt;
}

std::vector<Blocker> controller_switch_blockers(const ClusterView& view,
                                                const document::Document& next,
                                                const std::vector<std::string>& batch) {
    const auto switches = [&](const std::string& name) {
        const auto* const node = find_node(view, name);
        return node != nullptr && has_yet_to_switch(view, *node, next.security);
    };
    if (has_zookeeper(next) || std::ranges::none_of(batch, switches)) {
        return {};
    }
    const int port = next.security.controller_port;
    std::vector<Blocker> blockers;
    for (const auto& node : view.nodes) {
        if (!has_yet_to_switch(view, node, next.security)) {
            continue;
        }
        check_logins(view, node, port, blockers);
        if (!view.kafka.quorum.ports.fetched_by.contains(node.id)) {
            blockers.push_back(
                {.code = "CONTROLLER_PORT_UNKNOWN",
                 .message = node.name + " has not fetched the voters' ports from the quorum",
                 .node = node.name});
        }
    }
    check_announced(view, port, blockers);
    return blockers;
}

std::optional<document::Document> with_running_listeners(document::Document stored,
                                                         const ClusterView& view) {
    const auto listeners = [](auto& security) {
        return std::tie(security.replication_tls, security.replication_port,
                        security.replication_moves, security.controller_port,
                        security.shares_listener_settings);
    };
    const auto strays = running_strays(view);
    const document::Security* agreed = nullptr;
    int members = 0;
    int serving = 0;
    for (const auto& node : view.nodes) {
        if (has_zookeeper(stored) ? node.role != Role::kafka
                                  : find_voter(view, node.id) == nullptr) {
            continue;
        }
        ++members;
        if (!is_serving_now(view, node)) {
            continue;
        }
        const auto stray = std::ranges::find(strays, node.name, &StrayNode::name);
        if (stray == strays.end() || !stray->runs ||
            (agreed != nullptr && listeners(*agreed) != listeners(stray->runs->security))) {
            return std::nullopt;
        }
        agreed = &stray->runs->security;
        ++serving;
    }
    // During a switch, or after one that was cancelled, the stored port is still open.
    if (agreed == nullptr || 2 * serving <= members || agreed->replication_moves ||
        agreed->replication_port == stored.security.replication_port) {
        return std::nullopt;
    }
    listeners(stored.security) = listeners(*agreed);
    return stored;
}

}  // namespace ballast::coordinator
