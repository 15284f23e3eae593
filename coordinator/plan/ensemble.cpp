#include "coordinator/plan/ensemble.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <iterator>

#include "common/cluster/roles.hpp"
#include "coordinator/model/node_symptoms.hpp"
#include "coordinator/plan/evidence.hpp"

namespace ballast::coordinator {
namespace {

constexpr EnsembleWords kZooKeeper{.prefix = "ZOOKEEPER", .member = "ZooKeeper server"};
constexpr EnsembleWords kControllers{.prefix = "CONTROLLERS", .member = "controller"};

// What is in doubt about a ZooKeeper server; empty code: nothing.
Blocker doubt_of(const ClusterView& view, const ZooKeeperView& server, const std::string& name) {
    const auto* node = find_node(view, name);
    Blocker doubt{.node = name, .unknown = true};
    if (!is_fresh(view, server.heard) || node == nullptr || !is_fresh(view, node->heard)) {
        doubt.code = "NODE_SILENT";
        doubt.message = fmt::format("the state of {} is not known", name);
    } else if (server.serving && node->state != node_state::kServing) {
        doubt.code = "EVIDENCE_DISAGREES";
        doubt.message = fmt::format(
            "the agent reports {} as {}, but the server was serving when it was last polled", name,
            node->state);
    }
    return doubt;
}

Ensemble read_zookeeper(const ClusterView& view) {
    Ensemble ensemble{.words = &kZooKeeper};
    int leaders = 0;
    for (const auto& server : view.zookeeper) {
        ++ensemble.wanted;
        const auto name = fmt::format("zookeeper-{}", server.id);
        ensemble.members.push_back(name);
        if (auto doubt = doubt_of(view, server, name); !doubt.code.empty()) {
            ensemble.doubts.push_back(std::move(doubt));
            continue;
        }
        if (!server.serving) {
            ensemble.down.push_back(name);
            continue;
        }
        ++ensemble.serving;
        if (server.mode == "leader" || server.mode == "standalone") {
            ++leaders;
            ensemble.leader = server.id;
            ensemble.synced_followers = server.synced_followers;
            ensemble.standalone = server.mode == "standalone";
        }
    }
    if (leaders != 1) {
        ensemble.leader.reset();
        ensemble.synced_followers.reset();
    }
    return ensemble;
}

bool is_down(const ClusterView& view, const NodeView* node) {
    // A restart command can end the process at any moment, and the leader notices only later.
    return node != nullptr && is_fresh(view, node->heard) &&
           (node->incarnation.empty() || node->state == node_state::kFrozen ||
            (view.agentless && !node->ready));
}

// Brokers that are still with ZooKeeper cannot ask the leader: each controller speaks for itself.
Ensemble read_migrating_controllers(const ClusterView& view) {
    Ensemble ensemble{.words = &kControllers};
    for (const auto* const node : nodes_of(view, Role::controller)) {
        ++ensemble.wanted;
        ensemble.members.push_back(node->name);
        if (!is_fresh(view, node->heard)) {
            ensemble.doubts.push_back(not_heard(*node));
        } else if (node->ready) {
            ++ensemble.serving;
        } else {
            ensemble.down.push_back(node->name);
        }
    }
    if (const auto* const leader = leading_controller(view)) {
        ensemble.leader = leader->id;
        ensemble.synced_followers = ensemble.serving - 1;
    }
    return ensemble;
}

// The leader's word on each, as long as it is fresh; later an agent still knows that a JVM is gone.
Ensemble read_controllers(const ClusterView& view) {
    Ensemble ensemble{.words = &kControllers};
    const auto& quorum = view.kafka.quorum;
    if (quorum.voters.empty() && !view.zookeeper.empty()) {
        return read_migrating_controllers(view);
    }
    const bool is_fresh_word = has_fresh_quorum(view);
    for (const auto& voter : quorum.voters) {
        ++ensemble.wanted;
        const auto* const node = find_controller(view, voter.id);
        const auto name = node == nullptr ? fmt::format("controller {}", voter.id) : node->name;
        ensemble.members.push_back(name);
        if (is_down(view, node) || (is_fresh_word && !voter.follows)) {
            ensemble.down.push_back(name);
        } else if (!is_fresh_word) {
            ensemble.doubts.push_back(
                {.code = "CONTROLLERS_SILENT",
                 .message = fmt::format("it is not known whether {} is still an active voter{}{}",
                                        name, quorum.failure.empty() ? "" : ": ", quorum.failure),
                 .node = name,
                 .unknown = true});
        } else if (node != nullptr && has_just_failed(view, *node)) {
            ensemble.doubts.push_back(not_heard(*node));
        } else {
            ++ensemble.serving;
        }
    }
    if (quorum.voters.empty()) {
        ensemble.wanted = 1;
        ensemble.doubts.push_back(
            {.code = "CONTROLLERS_SILENT",
             .message = fmt::format("the voters of the controller quorum are not known{}{}",
                                    quorum.failure.empty() ? "" : ": ", quorum.failure),
             .unknown = true});
    } else if (is_fresh_word) {
        ensemble.leader = quorum.leader;
        ensemble.synced_followers = ensemble.serving - 1;
        ensemble.standalone = ensemble.wanted == 1;
    }
    return ensemble;
}

Blocker no_spare(const Ensemble& ensemble, const std::string& down) {
    return {.code = ensemble.code("NO_SPARE"),
            .message = fmt::format(
                "{} is not serving{}; no other node can be stopped until the quorum is complete",
                down, ensemble.words == &kControllers ? " as a controller" : ""),
            .node = down};
}

Blocker no_leader(const Ensemble& ensemble) {
    return {.code = ensemble.code("LEADER_UNKNOWN"),
            .message = fmt::format("no {} reports being the leader, or more than one does",
                                   ensemble.words->member),
            .unknown = true};
}

}  // namespace

std::string Ensemble::code(std::string_view what) const {
    return fmt::format("{}_{}", words->prefix, what);
}

bool has_controllers(const ClusterView& view) {
    if (view.agentless) {
        return !view.agentless->uses_zookeeper;
    }
    // Those of a migration that was taken back are all stopped.
    return view.zookeeper.empty() || !view.kafka.quorum.voters.empty() ||
           std::ranges::any_of(view.nodes, [](const NodeView& node) {
               return node.role == Role::controller && node.intent != "stopped";
           });
}

bool has_fresh_quorum(const ClusterView& view) {
    const auto& quorum = view.kafka.quorum;
    return quorum.taken && view.now - *quorum.taken <= view.metadata_fresh && quorum.leader;
}

const QuorumView::Voter* find_voter(const ClusterView& view, std::int32_t id) {
    const auto& voters = view.kafka.quorum.voters;
    const auto found = std::ranges::find(voters, id, &QuorumView::Voter::id);
    return found == voters.end() ? nullptr : &*found;
}

const NodeView* leading_controller(const ClusterView& view) {
    auto leaders = nodes_of(view, Role::controller);
    std::erase_if(leaders, [&](const NodeView* node) {
        return !is_fresh(view, node->heard) || !node->ready || !node->controller.leads;
    });
    return leaders.size() == 1 ? leaders.front() : nullptr;
}

const EnsembleWords& words_of(Role role) {
    return role == Role::zookeeper ? kZooKeeper : kControllers;
}

const NodeView* find_controller(const ClusterView& view, std::int32_t id) {
    const auto found = std::ranges::find_if(view.nodes, [&](const NodeView& node) {
        return node.role != Role::zookeeper && node.id == id;
    });
    return found == view.nodes.end() ? nullptr : &*found;
}

const NodeView* way_to_controller(const ClusterView& view) {
    const auto& controller = view.kafka.controller;
    const auto* const itself = controller ? find_broker(view, *controller) : nullptr;
    if (itself != nullptr || !controller || !has_controllers(view)) {
        return itself;
    }
    const auto serves = std::ranges::find_if(view.nodes, [&](const NodeView& node) {
        return node.role == Role::kafka && node.ready && is_fresh(view, node.heard) &&
               !waits_for_disk(node);
    });
    return serves == view.nodes.end() ? nullptr : &*serves;
}

Ensemble ensemble_of(const ClusterView& view, Role role) {
    return role == Role::zookeeper ? read_zookeeper(view) : read_controllers(view);
}

bool needs_zookeeper(const ClusterView& view) {
    const auto has_left = [](const NodeView& node) {
        return !runs_kafka(node.role) || node.metadata_from == MetadataFrom::controllers;
    };
    return !view.zookeeper.empty() &&
           (nodes_of(view, Role::controller).empty() || !std::ranges::all_of(view.nodes, has_left));
}

std::vector<Ensemble> ensembles_of(const ClusterView& view) {
    std::vector<Ensemble> all;
    if (needs_zookeeper(view)) {
        all.push_back(read_zookeeper(view));
    }
    if (has_controllers(view)) {
        all.push_back(read_controllers(view));
    }
    return all;
}

ServerStop may_stop_members(const Ensemble& ensemble, std::span<const std::string> names,
                            const StopPolicy& policy) {
    ServerStop stop{.blockers = ensemble.doubts, .costs = {}};
    if (!stop.blockers.empty()) {
        return stop;
    }
    const auto is_meant = [&](const std::string& name) {
        return std::ranges::find(names, name) != names.end();
    };
    const auto lost = std::ranges::count_if(ensemble.members, is_meant) -
                      std::ranges::count_if(ensemble.down, is_meant);
    const int left = ensemble.serving - static_cast<int>(lost);
    if (lost > 0 && left < ensemble.majority()) {
        Blocker blocker{
            .code = ensemble.code("NO_MAJORITY"),
            .message = fmt::format(
                "stopping {} would leave only {} of {} {}s serving, but a quorum needs {}",
                fmt::join(names, ", "), left, ensemble.wanted, ensemble.words->member,
                ensemble.majority()),
            .node = names.front()};
        // An ensemble of one or two can never spare a member.
        const bool never = ensemble.wanted - 1 < ensemble.majority() && ensemble.down.empty();
        (never && policy.allow_unavailable ? stop.costs : stop.blockers)
            .push_back(std::move(blocker));
    } else if (lost > 0) {
        std::ranges::transform(ensemble.down, std::back_inserter(stop.blockers),
                               [&](const auto& down) { return no_spare(ensemble, down); });
    }
    if (!ensemble.leader) {
        stop.blockers.push_back(no_leader(ensemble));
    } else if (auto blocker = followers_behind(ensemble)) {
        stop.blockers.push_back(*std::move(blocker));
    }
    return stop;
}

std::vector<Blocker> ensemble_blockers(const Ensemble& ensemble) {
    auto blockers = ensemble.doubts;
    std::ranges::transform(ensemble.down, std::back_inserter(blockers),
                           [&](const auto& down) { return no_spare(ensemble, down); });
    if (blockers.empty() && !ensemble.leader) {
        blockers.push_back(no_leader(ensemble));
    }
    return blockers;
}

std::optional<Blocker> followers_behind(const Ensemble& ensemble) {
    if (!ensemble.leader || ensemble.standalone ||
        ensemble.synced_followers == ensemble.serving - 1) {
        return std::nullopt;
    }
    const auto synced = ensemble.synced_followers;
    return Blocker{.code = ensemble.code("FOLLOWERS_NOT_SYNCED"),
                   .message = synced ? fmt::format("{} of {} followers are in sync", *synced,
                                                   ensemble.serving - 1)
                                     : "the leader does not report how many followers are in sync",
                   .unknown = !synced};
}

}  // namespace ballast::coordinator
