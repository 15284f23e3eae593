#include "tests/sim/coordinator/invariants.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "coordinator/operations/stalls.hpp"

namespace ballast::sim::rolls {

namespace {

// Facts may be five seconds old, and an order reaches its agent up to ten seconds later.
constexpr Milliseconds kUnknowable = 16'000;

}  // namespace

void Invariants::fail(const std::string& invariant, const std::string& detail) {
    if (!violation_) {
        violation_ = {.invariant = invariant, .detail = detail, .at = timeline_.now()};
    }
}

// One that we restarted has to know the topics, too.
bool Invariants::serves_clients(const NodeModel& broker) const {
    const auto& identity = broker.identity();
    return broker.serves() &&
           (cluster_.knows_topics(identity.id) || !ours_.contains(identity.name));
}

bool Invariants::is_back(const NodeModel& node) const {
    const int id = node.identity().id;
    return node.identity().role == Role::kafka ? serves_clients(node) && cluster_.is_in_sync(id)
                                               : node.serves() && cluster_.is_synced(id);
}

bool Invariants::counts_as_down(const NodeModel& node) const {
    if (is_back(node)) {
        return false;
    }
    const auto& name = node.identity().name;
    const auto since = since_.find(name);
    return ours_.contains(name) ||
           (since != since_.end() && timeline_.now() - since->second > kUnknowable);
}

const NodeModel* Invariants::broker(std::int32_t id) const {
    const auto found = std::ranges::find_if(nodes_, [id](const auto& node) {
        return node->identity().role == Role::kafka && node->identity().id == id;
    });
    return found->get();
}

void Invariants::on_down(const NodeModel& node) {
    since_[node.identity().name] = timeline_.now();
}

void Invariants::look(const coordinator::Operation* operation) {
    if (operation != nullptr && is_over(operation->state) && !std::exchange(is_over_, true) &&
        operation->work.kind == coordinator::OperationKind::rebalance) {
        check_moves(*operation);
    }
    if (operation != nullptr) {
        for (const auto& node : operation->nodes) {
            if (node.turn != coordinator::Turn::in_hand) {
                taken_.erase(node.name);
            } else {
                taken_.try_emplace(node.name, timeline_.now());
            }
        }
    }
    for (const auto& node : nodes_) {
        const auto& name = node->identity().name;
        if (is_back(*node)) {
            ours_.erase(name);
        }
        if (!is_back(*node) || !node->agent_lives() || node->report().on_hold) {
            busy_[name] = timeline_.now();
        }
    }
}

void Invariants::on_term(const NodeModel& node, const std::string& order, bool meant,
                         const coordinator::Operation* operation) {
    if (order.empty()) {
        return;
    }
    const auto& name = node.identity().name;
    if (!meant) {
        fail("right_jvm", fmt::format("{} stops another JVM of {}", order, name));
    }
    if (!node.serves()) {
        fail("no_term_in_start", fmt::format("{} gets TERM by {} while it starts", name, order));
    }
    // "roll-1-kafka-0-2": the last part counts the tries.
    const auto turn = order.substr(0, order.rfind('-'));
    if (++restarts_[turn] > 1) {
        fail("restarted_once", fmt::format("{} is restarted again by {}", name, order));
    }
    for (const auto& other : nodes_) {
        if (ours_.contains(other->identity().name) &&
            other->identity().role != node.identity().role) {
            fail("never_both",
                 fmt::format("{} is stopped while {} is down by us", name, other->identity().name));
        }
    }
    if (node.identity().role == Role::kafka) {
        check_partitions(node);
    } else {
        check_ensemble(node);
        if (operation != nullptr) {
            check_leader(node, *operation);
        }
    }
    ours_.insert(name);
}

void Invariants::check_partitions(const NodeModel& node) {
    const int id = node.identity().id;
    for (std::size_t place = 0; place < cluster_.partitions().size(); ++place) {
        const auto& partition = cluster_.partitions()[place];
        if (std::ranges::find(partition.replicas, id) == partition.replicas.end()) {
            continue;
        }
        int left = 0;
        int minimum = 1;  // of whichever leads then
        for (const auto replica : partition.replicas) {
            const bool goes =
                timeline_.now() - partition.moves_since > kUnknowable &&
                std::ranges::find(partition.removing, replica) != partition.removing.end();
            const bool comes =
                std::ranges::find(partition.adding, replica) != partition.adding.end() &&
                !partition.isr.contains(replica);
            const auto& other = *broker(replica);
            const bool there = (serves_clients(other) && partition.isr.contains(replica)) ||
                               !counts_as_down(other);
            const bool stays = replica != id && !comes && there;
            left += stays && !goes ? 1 : 0;
            if (stays) {
                minimum = std::max<int>(minimum, ClusterModel::min_isr_of(replica));
            }
        }
        if (left < minimum) {
            fail("min_isr", fmt::format("without {} orders-{} has {} in-sync replicas",
                                        node.identity().name, place, left));
        }
    }
}

void Invariants::check_ensemble(const NodeModel& node) {
    const auto left = std::ranges::count_if(nodes_, [&](const auto& other) {
        return other->identity().role == Role::zookeeper && other.get() != &node &&
               !counts_as_down(*other);
    });
    if (left * 2 < ClusterModel::kServers) {
        fail("majority",
             fmt::format("without {} only {} servers are left", node.identity().name, left));
    }
}

void Invariants::check_leader(const NodeModel& node, const coordinator::Operation& operation) {
    // What came later than the choice could not change it.
    const auto taken = taken_.find(node.identity().name);
    const auto chosen = taken == taken_.end() ? timeline_.now() : taken->second;
    const auto long_ago = [chosen](Milliseconds since) { return chosen - since > kUnknowable; };
    if (cluster_.leader() != node.identity().id || !long_ago(cluster_.leads_since())) {
        return;
    }
    for (const auto& other : operation.nodes) {
        if (other.role == Role::zookeeper && other.turn == coordinator::Turn::waiting &&
            long_ago(busy_[other.name])) {
            fail("leader_last", fmt::format("{} leads and is stopped before {} had its turn",
                                            node.identity().name, other.name));
        }
    }
}

void Invariants::on_document(const NodeModel& node, bool ordered) {
    if (!ordered) {
        fail("right_document",
             node.identity().name + " starts by a document that no restart brought");
    }
    const auto is_two_behind = [](const auto& other) {
        return other->revision() != "new" && other->revision() != kLastDocument;
    };
    const auto behind = std::ranges::find_if(nodes_, is_two_behind);
    if (node.revision() == kLastDocument && behind != nodes_.end()) {
        fail("right_document", fmt::format("{} starts by the last document, and {} has not the one "
                                           "before it",
                                           node.identity().name, (*behind)->identity().name));
    }
}

void Invariants::on_limit(std::int32_t broker, const coordinator::Moves& ledger) {
    if (std::ranges::find(ledger.limited_brokers, broker) == ledger.limited_brokers.end()) {
        fail("ledger", fmt::format("kafka-{} gets a limit that no journal knows of", broker));
    }
}

void Invariants::on_move(const coordinator::PartitionMove& move) {
    const auto& has = cluster_.partitions().at(static_cast<std::size_t>(move.partition)).replicas;
    for (const auto id : move.to) {
        if (std::ranges::find(has, id) == has.end() && !cluster_.is_tiny() &&
            !(cluster_.is_limited(id) && cluster_.topics_limited())) {
            fail("limited_first",
                 fmt::format("kafka-{} takes orders-{} without a limit", id, move.partition));
        }
    }
}

// Where somebody else moves partitions, too, they are left to him.
void Invariants::check_moves(const coordinator::Operation& operation) {
    for (const auto& move : *operation.moves.all) {
        const auto& partition = cluster_.partitions().at(static_cast<std::size_t>(move.partition));
        const auto& wanted =
            operation.state == coordinator::OperationState::done ? move.to : move.from;
        const bool is_named =
            operation.code == coordinator::kCancelIncomplete &&
            (operation.message.contains(fmt::format("orders-{}", move.partition)) ||
             operation.message.contains("not known which partitions"));
        if (!cluster_.moved_by_others() && !is_named && partition.replicas != wanted) {
            fail("all_moved", fmt::format("{} is over, and orders-{} is elsewhere", operation.id,
                                          move.partition));
        }
    }
}

void Invariants::on_done(const coordinator::Operation& operation) {
    if (operation.work.kind == coordinator::OperationKind::rebalance) {
        return;  // judged as soon as it was over
    }
    if (operation.work.kind == coordinator::OperationKind::settings) {
        if (operation.state == coordinator::OperationState::done && !cluster_.has_settings()) {
            fail("in_force", "it is done, and brokers work by the settings of before");
        }
        return;
    }
    const bool restarts = operation.work.kind != coordinator::OperationKind::agent_upgrade;
    for (const auto& node : operation.nodes) {
        const auto& model = **std::ranges::find_if(
            nodes_, [&](const auto& one) { return one->identity().name == node.name; });
        if (operation.state == coordinator::OperationState::done && node.note.empty() &&
            (restarts ? model.life() < 2 : model.upgrades().empty())) {
            fail("everyone_restarted",
                 fmt::format("{} is done and {}", node.name,
                             restarts ? "was not restarted" : "has no new agent"));
        }
        const auto& revision = operation.work.document.revision;
        if (operation.state == coordinator::OperationState::done && node.note.empty() &&
            !revision.empty() && model.revision() != revision) {
            fail("right_document", node.name + " is done and runs by the document of before");
        }
        if (std::ranges::adjacent_find(model.upgrades()) != model.upgrades().end()) {
            fail("restarted_once", fmt::format("{} gets its new agent again by {}", node.name,
                                               *std::ranges::adjacent_find(model.upgrades())));
        }
    }
}

}  // namespace ballast::sim::rolls
