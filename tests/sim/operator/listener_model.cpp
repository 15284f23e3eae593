#include "tests/sim/operator/listener_model.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <memory>

#include "common/agent_api/symptoms.hpp"
#include "common/document/controller_listeners.hpp"
#include "tests/sim/operator/coordinator_model.hpp"

namespace ballast::sim::operators {

const document::Security& ListenerModel::security_of(const ClusterModel::Node& node) const {
    return cluster_.configurations().at(node.revision).security;
}

std::set<int> ListenerModel::ports_of(const ClusterModel::Node& node) const {
    std::set<int> ports;
    for (const auto& listener : controller_listeners(security_of(node))) {
        ports.insert(listener.port);
    }
    return ports;
}

void ListenerModel::block_other_port() {
    const auto& present = cluster_.document().security;
    if (!present.replication_moves) {
        blocked_ = document::other_controller_port(present.controller_port);
    }
}

void ListenerModel::check_start(const std::string& name, const ClusterModel::Node& node) {
    auto& known = known_[name];
    known.incarnation = node.incarnation;
    known.used = security_of(node).controller_port;
    cluster_.require(known.used != blocked_, "port_reachable", name + " uses a blocked port");
    for (const auto& [voter, ports] : known.fetched) {
        cluster_.require(ports.contains(known.used), "listener_known",
                         fmt::format("{} uses port {}, which its metadata log lacks for voter {}",
                                     name, known.used, voter));
    }
}

void ListenerModel::check_listeners_match(const std::string& name, const ClusterModel::Node& node) {
    const auto used = controller_listeners(security_of(node)).front();
    for (const auto& [other_name, other] : cluster_.nodes()) {
        if (other.runs && cluster_.voters().contains(other.id)) {
            cluster_.require(std::ranges::any_of(controller_listeners(security_of(other)),
                                                 [&](const auto& open) {
                                                     return open.port == used.port &&
                                                            open.tls == used.tls;
                                                 }),
                             "listener_open",
                             fmt::format("{} uses port {}, which {} does not serve", name,
                                         used.port, other_name));
        }
    }
}

// A voter takes some seconds to announce its listeners, and a node to fetch them.
void ListenerModel::pass_second() {
    if (has_zookeeper(cluster_.document())) {
        return;
    }
    const auto& voters = cluster_.voters();
    std::erase_if(announced_, [&](const auto& entry) { return !voters.contains(entry.first); });
    std::erase_if(known_,
                  [&](const auto& entry) { return !cluster_.nodes().contains(entry.first); });
    for (const auto& [name, node] : cluster_.nodes()) {
        if (!node.runs) {
            continue;
        }
        if (known_[name].incarnation != node.incarnation) {
            check_start(name, node);
        }
        check_listeners_match(name, node);
        const bool follows = node.is_up() && cluster_.has_majority();
        if (voters.contains(node.id) &&
            (!announced_.contains(node.id) || (follows && random_.chance(10)))) {
            announced_[node.id] = ports_of(node);
        }
        if (follows && random_.chance(50)) {
            known_[name].fetched = announced_;
        }
    }
}

void ListenerModel::add_to(coordinator::ClusterView& view) const {
    auto& ports = view.kafka.quorum.ports;
    ports.of_voters = announced_;
    for (auto& seen : view.nodes) {
        if (!seen.heard) {
            continue;
        }
        const auto& node = cluster_.nodes().at(seen.name);
        const auto known = known_.find(seen.name);
        if (plant_ == Plant::announcements_not_awaited) {
            ports.of_voters[node.id] = ports_of(node);
            ports.fetched_by.insert(node.id);
        } else if (known != known_.end() && known->second.fetched == announced_) {
            ports.fetched_by.insert(node.id);
        }
        const auto open = controller_listeners(security_of(node));
        agent_api::ControllerPorts own{.used = open.front().port};
        own.tested = open.size() > 1 ? open.back().port : 0;
        for (const auto& [name, other] : cluster_.nodes()) {
            if (own.tested != 0 && cluster_.voters().contains(other.id) &&
                (!other.is_up() || !ports_of(other).contains(own.tested) ||
                 (own.tested == blocked_ && plant_ != Plant::blocked_port_unseen))) {
                own.failed.push_back({.controller = other.id, .reason = "timed out"});
            }
        }
        seen.symptoms = std::make_shared<agent_api::Symptoms>(
            agent_api::Symptoms{.controller_ports = std::move(own)});
    }
}

void ListenerModel::check_settled() {
    const auto& wanted = cluster_.document().security;
    for (const auto& [name, node] : cluster_.nodes()) {
        const auto& runs = security_of(node);
        cluster_.require(
            node.role == Role::zookeeper ||
                (!runs.replication_moves && runs.replication_tls == wanted.replication_tls &&
                 runs.controller_port == wanted.controller_port),
            "one_revision", name + " has other listeners than the cluster");
    }
}

Result<void> CoordinatorModel::switch_tls(std::uint64_t choice) {
    auto& listeners = cluster_.listeners;
    if (!listeners) {
        listeners = std::make_shared<ListenerModel>(cluster_, setting_);
        listeners->pass_second();
    }
    if (choice % 4 == 3 && book().active() == nullptr) {
        listeners->block_other_port();
    } else if (choice % 4 == 2) {
        listeners->open_ports();
    }
    auto wanted = cluster_.document();
    wanted.security.replication_tls = !wanted.security.replication_tls;
    return apply(document::to_yaml(wanted));
}

}  // namespace ballast::sim::operators
