#include "coordinator/plan/stops/departures.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "common/base/text.hpp"
#include "common/cluster/roles.hpp"
#include "coordinator/plan/ensemble.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/stops/evictions.hpp"

namespace ballast::coordinator {
namespace {

// Of a broker that has left the cluster's list nobody needs anything, once that is so.
bool has_replicas(const PartitionTable& table, const std::string& broker) {
    const auto ids = table.brokers();
    const auto id = std::ranges::find_if(ids, [&](std::int32_t each) {
        return fmt::format("{}-{}", to_string(Role::kafka), each) == broker;
    });
    if (id == ids.end()) {
        return false;
    }
    const auto place = static_cast<std::size_t>(id - ids.begin());
    for (std::size_t i = 0; i < table.partitions(); ++i) {
        const auto partition = table.at(i);
        if (!partition.is_canary && std::ranges::count(partition.replicas, place) > 0) {
            return true;
        }
    }
    return false;
}

bool is_known_to_be_empty(const ClusterView& view, const std::string& broker) {
    return has_fresh_metadata(view) && !has_replicas(view.kafka.partitions, broker);
}

// Whether `node` cannot shut down cleanly once `other` is gone.
bool needs_for_shutdown(const ClusterView& view, const NodeView& node, const NodeView& other) {
    if (other.role != Role::kafka) {
        return node.role == Role::kafka ||
               (node.role == Role::controller && other.role == Role::zookeeper);
    }
    return node.role == Role::kafka && find_voter(view, node.id) == nullptr &&
           find_voter(view, other.id) != nullptr;
}

// A member without a vote and without replicas, as after the first stages of a scale-in.
bool is_drained(const ClusterView& view, const NodeView& node) {
    if (node.role == Role::zookeeper || (has_controllers(view) && !has_fresh_quorum(view)) ||
        find_voter(view, node.id) != nullptr) {
        return false;
    }
    return node.role == Role::controller || is_known_to_be_empty(view, node.name);
}

}  // namespace

void Departures::forget(const ClusterView& view, SteadyTime now) {
    std::erase_if(leavers_, [&](const auto& entry) {
        const auto& [name, leaver] = entry;
        if (!leaver.let_go) {
            return now - leaver.asked > kStillAsks;
        }
        const auto* const node = find_node(view, name);
        const bool is_back = node != nullptr && node->ready && node->heard > leaver.let_go &&
                             node->incarnation != leaver.incarnation;
        const bool is_removed = node == nullptr && is_known_to_be_empty(view, name);
        const bool has_lapsed = leaver.is_reserved && node != nullptr &&
                                node->state == node_state::kServing &&
                                node->heard > *leaver.let_go + kReservationLapses;
        return is_back || is_removed || has_lapsed || now - *leaver.let_go > kForget;
    });
}

// Those that are leaving, too, and still have a JVM.
std::vector<std::string> Departures::brokers_before(const ClusterView& view,
                                                    const std::string& node) const {
    const auto* const self = find_node(view, node);
    std::vector<std::string> brokers;
    if (self == nullptr) {
        return brokers;
    }
    for (const auto& [name, leaver] : leavers_) {
        const auto* const other = find_node(view, name);
        if (other != nullptr && needs_for_shutdown(view, *other, *self) && other->silence.empty() &&
            other->incarnation == leaver.incarnation && !other->incarnation.empty()) {
            brokers.push_back(name);
        }
    }
    return brokers;
}

bool Departures::lets_other_go(const ClusterView& view, const std::string& node, SteadyTime now) {
    forget(view, now);
    return std::ranges::any_of(
        leavers_, [&](const auto& entry) { return entry.first != node && entry.second.let_go; });
}

StopVerdict Departures::reserve(const ClusterView& view, const StopRequest& request,
                                SteadyTime now) {
    forget(view, now);
    std::vector<std::string> leaving;
    for (const auto& [name, leaver] : leavers_) {
        const auto* const node = find_node(view, name);
        // The view shows it once the node has no JVM.
        if (leaver.let_go && std::ranges::count(request.nodes, name) == 0 && node != nullptr &&
            (node->ready || !node->incarnation.empty())) {
            leaving.push_back(name);
        }
    }
    auto verdict = judge_requested_stop(view, request, leaving);
    for (const auto& name :
         verdict.stop.answer == Answer::yes ? request.nodes : std::vector<std::string>()) {
        leavers_[name] = {.asked = now,
                          .incarnation = find_node(view, name)->incarnation,
                          .let_go = now,
                          .is_reserved = true};
    }
    return verdict;
}

MayStop Departures::ask(const ClusterView& view, const std::string& node, SteadyTime now) {
    forget(view, now);
    const auto* const self = find_node(view, node);
    const bool is_needless = self == nullptr
                                 ? is_known_to_be_empty(view, node)
                                 : self->role == Role::zookeeper && !needs_zookeeper(view);
    if (is_needless || released_.contains(node)) {
        return {.answer = Answer::yes, .nodes = {node}, .blockers = {}, .costs = {}};
    }
    auto& leaver = leavers_[node];
    leaver.asked = now;
    leaver.is_reserved = false;
    leaver.incarnation = self == nullptr ? "" : self->incarnation;
    if (const auto brokers = brokers_before(view, node); !brokers.empty()) {
        MayStop no{.answer = Answer::no, .nodes = {node}, .blockers = {}, .costs = {}};
        no.blockers.push_back(
            {.code = "BROKERS_FIRST",
             .message = fmt::format(
                 "{} must stop first, because a controlled shutdown needs {}", join(brokers, ", "),
                 self->role == Role::zookeeper ? "ZooKeeper" : "the controllers"),
             .node = brokers.front()});
        return no;
    }
    std::vector<std::string> gone{node};
    for (const auto& [name, other] : leavers_) {
        const auto* const seen = find_node(view, name);
        // A node of another role counts only until its JVM has exited, which may start an election.
        const bool counts = self == nullptr || seen == nullptr || seen->role == self->role ||
                            (seen->silence.empty() && !seen->incarnation.empty() &&
                             seen->incarnation == other.incarnation);
        if (other.let_go && name != node && counts) {
            gone.push_back(name);
        }
    }
    // What can never be spared must go all the same: its machine ends.
    auto answer = self != nullptr && is_drained(view, *self)
                      ? MayStop{.answer = Answer::yes, .nodes = {node}, .blockers = {}, .costs = {}}
                      : may_stop(view, gone, kEvictionPolicy);
    if (answer.answer == Answer::yes && !leaver.let_go) {
        leaver.let_go = now;
    }
    return answer;
}

}  // namespace ballast::coordinator
