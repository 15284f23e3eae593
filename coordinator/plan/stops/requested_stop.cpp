#include "coordinator/plan/stops/requested_stop.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "common/base/advice.hpp"
#include "coordinator/model/recent_time.hpp"
#include "coordinator/plan/ensemble.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/health/slow_brokers.hpp"
#include "coordinator/plan/stops/controller_rule.hpp"

namespace ballast::coordinator {
namespace {

enum class Service : std::uint8_t { none, only_votes, full };

bool takes_part_in_quorum(const ClusterView& view, const NodeView& node) {
    if (node.role == Role::zookeeper) {
        const auto server = std::ranges::find(view.zookeeper, node.id, &ZooKeeperView::id);
        return server != view.zookeeper.end() && server->serving;
    }
    const auto* const voter = find_voter(view, node.id);
    return voter != nullptr && voter->follows && has_fresh_quorum(view);
}

// A node that is not ready can still serve: one probe can fail, a new agent reports a running JVM
// as starting, and a combined node votes while it recovers its logs.
Service service_of(const ClusterView& view, const NodeView& node) {
    if (!is_fresh(view, node.heard) || (node.ready && node.state == node_state::kServing)) {
        return Service::full;
    }
    if (node.incarnation.empty() || node.state == node_state::kFrozen ||
        node.state == node_state::kDraining) {
        return Service::none;
    }
    const bool is_broker = node.role == Role::kafka;
    if (is_broker && node.state != node_state::kRecovering &&
        (has_fresh_metadata(view) ? is_registered(view.kafka, node.id)
                                  : node.state == node_state::kServing)) {
        return Service::full;
    }
    if (!takes_part_in_quorum(view, node)) {
        return Service::none;
    }
    return is_broker ? Service::only_votes : Service::full;
}

void assume_down(ClusterView& view, NodeView& node) {
    node.heard = view.now;
    node.state = node_state::kStopped;
    node.ready = false;
    node.incarnation.clear();
    if (node.role == Role::kafka) {
        std::erase_if(view.kafka.brokers, [&](const auto& broker) { return broker.id == node.id; });
    }
    for (auto& server : view.zookeeper) {
        server.serving = server.serving && (node.role != Role::zookeeper || server.id != node.id);
    }
}

bool frees_clients(const ClusterView& view, const NodeView& node) {
    return node.role == Role::kafka && is_fresh(view, node.heard) &&
           !describe_slowness(view, node).empty() && obstacle_to_removal(view, node).empty();
}

// Replicas and voters need a moment to catch up after their node has become ready.
bool has_node_just_started(const ClusterView& view) {
    constexpr std::chrono::seconds kCatchesUp{20};
    return std::ranges::all_of(
               view.nodes,
               [](const NodeView& node) { return node.state == node_state::kServing; }) &&
           std::ranges::any_of(view.nodes, [&](const NodeView& node) {
               return is_recent(node.since, view.wall, kCatchesUp) && node.next_start_held.empty();
           });
}

void add_consent(const StopVerdict& verdict, std::size_t command_end, std::string& advice) {
    const auto& harm = verdict.stop.blockers.front().message;
    advice.insert(command_end,
                  " " + (verdict.is_excusable ? flag_for(Risk::unavailable) : "--force"));
    advice = verdict.is_excusable
                 ? fmt::format("{}. That means downtime, because {}", advice, harm)
                 : fmt::format(
                       "{} cannot be stopped safely now ({}), so resolve that first if you can. "
                       "Otherwise, {}",
                       verdict.stop.nodes.front(), harm, advice);
}

// No flag overrides a hold, and --force would stop a node beside those of the operation.
void complete_advice(ClusterView view, const StopRequest& request, std::string_view operation,
                     std::size_t command_end, std::string& advice) {
    auto& node = *std::ranges::find(view.nodes, request.nodes.front(), &NodeView::name);
    const bool is_on_hold = std::exchange(node.on_hold, false);
    const auto verdict = judge_requested_stop(view, request);
    if (verdict.stop.answer != Answer::yes) {
        add_consent(verdict, command_end, advice);
    }
    if (is_on_hold) {
        advice = fmt::format("end the hold with `ballast node release {}`; {}", node.name, advice);
    }
    if (!operation.empty() && !verdict.is_harmless) {
        advice =
            fmt::format("first run `ballast operations pause {} --wait`; {}", operation, advice);
    }
}

}  // namespace

StopVerdict judge_requested_stop(const ClusterView& view, const StopRequest& request,
                                 std::span<const std::string> leaving) {
    auto assumed = view;
    std::vector<std::string> serving;
    bool only_votes = true;
    for (auto& node : assumed.nodes) {
        const auto service = service_of(view, node);
        const bool is_requested = std::ranges::count(request.nodes, node.name) > 0;
        if (is_requested && service != Service::none) {
            serving.push_back(node.name);
            only_votes = only_votes && service == Service::only_votes;
            node.state = node_state::kServing;
            if (request.restarts && node.restart_helps) {
                node.next_start_held.clear();
            }
        } else if (is_requested || node.state == node_state::kDraining ||
                   std::ranges::count(leaving, node.name) > 0) {
            assume_down(assumed, node);
        }
    }
    for (const auto& name : request.nodes) {
        if (find_node(view, name) == nullptr) {
            return {.stop = may_stop(view, {&name, 1}, {})};
        }
    }
    if (serving.empty() || (request.nodes.size() == 1 && leaving.empty() &&
                            frees_clients(view, *find_node(view, serving.front())))) {
        return {.stop = conclude({.nodes = request.nodes}), .is_harmless = true};
    }
    const auto judge = [&](const StopPolicy& policy) {
        if (!only_votes) {
            return may_stop(assumed, serving, policy);
        }
        auto quorum = may_stop_controllers(assumed, serving, policy);
        return conclude({.blockers = std::move(quorum.blockers), .costs = std::move(quorum.costs)});
    };
    StopVerdict verdict{.stop = judge(request.policy)};
    verdict.stop.nodes = request.nodes;
    if (verdict.stop.answer != Answer::yes) {
        verdict.is_excusable = judge(request.policy.with_consent()).answer == Answer::yes;
        verdict.is_settling =
            !verdict.is_excusable && (verdict.stop.answer == Answer::unknown ||
                                      (serving.size() == 1 && has_node_just_started(view)));
    }
    return verdict;
}

void add_consents_to_advice(const ClusterView& view, std::vector<Finding>& findings,
                            std::string_view operation) {
    for (auto& finding : findings) {
        for (const bool restarts : {false, true}) {
            const auto command = fmt::format("ballast node {} ", restarts ? "restart" : "stop");
            const auto found = finding.next_step.find(command);
            if (found == std::string::npos) {
                continue;
            }
            const auto begin = found + command.size();
            const auto end =
                std::min(finding.next_step.find_first_of(" `", begin), finding.next_step.size());
            if (const auto name = finding.next_step.substr(begin, end - begin);
                find_node(view, name) != nullptr) {
                complete_advice(view, {.nodes = {name}, .restarts = restarts}, operation, end,
                                finding.next_step);
            }
        }
    }
}

}  // namespace ballast::coordinator
