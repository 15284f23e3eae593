// The brokers' controller role and bootstrap servers in a cluster that began in combined mode.
#include <fmt/format.h>

#include <algorithm>

#include "common/document/members.hpp"
#include "coordinator/plan/changes/migration.hpp"
#include "coordinator/reconcile/split_stages.hpp"
#include "tests/sim/operator/cluster_model.hpp"

namespace ballast::sim::operators {

using namespace coordinator;

namespace {

bool runs_combined(const ClusterModel::Node& node) {
    return node.role == Role::kafka && std::ranges::count(node.bootstrap, node.id) != 0;
}

}  // namespace

// A platform gives this list to a node whose agent starts.
std::vector<int> ClusterModel::configured_controllers() const {
    auto ids = ids_of(files_.document, Role::controller);
    if (brokers_vote(files_.document)) {
        ids.insert(ids.end(), {0, 1, 2});
    }
    return ids;
}

void ClusterModel::read_controllers(Node& node) {
    node.bootstrap = node.controllers;
    if (runs_combined(node)) {
        registered_combined_.insert(node.id);
    } else if (node.role == Role::kafka && is_voter(node)) {
        require(false, "majority",
                fmt::format("voter {} started without the controller role", node.id));
    }
}

void ClusterModel::introduce_controllers() {
    if (quorum_role_ != Role::kafka || is_combined(files_.document)) {
        return;
    }
    const auto seen = view();
    for (const auto* const node : nodes_with_outdated_controllers(seen)) {
        if (random_.chance(50)) {
            continue;  // The request is late.
        }
        auto& known = nodes_.at(node->name).controllers;
        known.clear();
        const auto quorum = quorum_in(seen);
        for (const auto& controller : quorum.controllers) {
            known.push_back(controller.id);
        }
    }
}

std::optional<ActionReport> ClusterModel::act_on_split(std::string_view action) {
    ActionReport report;
    if (action == kEndBrokerVotes || action == kEndSplit) {
        auto next = files_.document;
        next.controllers.split =
            action == kEndBrokerVotes && is_splitting(next) ? document::kSplitRestarting : "";
        store_document(std::move(next));
        return report;
    }
    if (action == kUnregisterCombined) {
        if (has_majority()) {
            registered_combined_.clear();
        } else {
            report.pending = "the quorum has no leader";
        }
        return report;
    }
    if (action != kFindUnawareBrokers && action != kFindCombinedBrokers) {
        return std::nullopt;
    }
    const auto dedicated = ids_of(files_.document, Role::controller);
    for (const int id : ids_of(files_.document, Role::kafka)) {
        const auto name = fmt::format("kafka-{}", id);
        const auto node = nodes_.find(name);
        if (node == nodes_.end() || !serves(node->second)) {
            report.pending = name + " does not answer";
        } else if (action == kFindCombinedBrokers
                       ? runs_combined(node->second)
                       : std::ranges::search(node->second.bootstrap, dedicated).empty()) {
            report.items.push_back(name);
        }
    }
    return report;
}

void ClusterModel::check_quorum_is_found() {
    for (const auto& [name, node] : nodes_) {
        if (quorum_role_ == Role::kafka && node.runs) {
            require(
                std::ranges::any_of(node.bootstrap, [&](int id) { return voters_.contains(id); }),
                "quorum_found", name + " has no voter among its bootstrap servers");
        }
    }
}

void ClusterModel::check_split_ended() {
    if (is_combined(files_.document)) {
        return;
    }
    require(registered_combined_.empty(), "split_ends", "a broker is registered as a controller");
    for (const auto& [name, node] : nodes_) {
        require(node.role != Role::kafka || (!is_voter(node) && !runs_combined(node)), "split_ends",
                name + " is still a controller");
    }
}

}  // namespace ballast::sim::operators
