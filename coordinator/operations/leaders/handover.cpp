#include "coordinator/operations/leaders/handover.hpp"

#include <algorithm>
#include <bit>
#include "common/kafka/canary_topic_name.hpp"
#include "coordinator/operations/leaders/leaders_return.hpp"
#include "coordinator/operations/leaders/replica_orders.hpp"
#include "coordinator/plan/ensemble.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/min_isr.hpp"
#include "coordinator/plan/placement/move_checks.hpp"

namespace ballast::coordinator {
namespace {

// A broker takes over this many within a client's retry backoff.
constexpr std::size_t kLeastAtOnce = 20;
constexpr std::size_t kMostSteps = 40;
constexpr std::chrono::seconds kHandoverPatience{60};

BrokerSet brokers_in_turn(const Operation& operation, const ClusterView& view) {
    const auto& table = view.kafka.partitions;
    BrokerSet brokers(table.brokers().size());
    for (const auto& node : operation.nodes) {
        const auto* const seen = node.turn == Turn::in_hand && node.role == Role::kafka
                                     ? find_node(view, node.name)
                                     : nullptr;
        if (const auto broker = seen == nullptr ? std::nullopt : table.find_broker(seen->id)) {
            brokers[*broker] = true;
        }
    }
    return brokers;
}

bool is_led_by(const BrokerSet& brokers, const PartitionView& partition) {
    return partition.leader >= 0 &&
           brokers[partition.replicas[static_cast<std::size_t>(partition.leader)]];
}

// A controlled shutdown elects the first of the other in-sync replicas.
std::size_t kafkas_successor(const PartitionView& partition) {
    const auto leader = ReplicaSet{1} << static_cast<unsigned>(partition.leader);
    return static_cast<std::size_t>(std::countr_zero(partition.isr & ~leader));
}

std::vector<Election> find_successions(const Operation& operation, const ClusterView& view,
                                       const HandoverState& progress) {
    const auto& table = view.kafka.partitions;
    const auto leaving = brokers_in_turn(operation, view);
    const Successors successors(view, &operation);
    std::vector<Election> found;
    for (std::size_t place = 0; place < table.partitions(); ++place) {
        const auto partition = table.at(place);
        if (!is_led_by(leaving, partition) || (partition.adding | partition.removing) != 0 ||
            is_canary(table, place) || progress.tried.contains(table.name(place))) {
            continue;
        }
        // An idle partition is handed over only if Kafka would choose badly, such as a drained
        // broker.
        const auto successor = successors.find(partition);
        if (successor &&
            (!is_idle(progress, table, place) || *successor != kafkas_successor(partition))) {
            found.push_back({.place = place, .leader = *successor});
        }
    }
    return found;
}

// A partition is never reordered twice, because a late request could then follow its restore.
std::vector<PartitionMove> journal_reorders(const std::vector<Election>& successions,
                                            const PartitionTable& table, Handover& handover) {
    std::vector<PartitionMove> moves;
    auto journaled = handover.reordered;
    for (const auto& [place, successor] : successions) {
        const auto partition = table.at(place);
        PartitionMove move{.topic = table.topics()[partition.topic].name,
                           .partition = partition.partition,
                           .from = replica_ids(table, place),
                           .to = replica_ids(table, place)};
        std::ranges::rotate(move.to, move.to.begin() + static_cast<std::ptrdiff_t>(successor));
        const bool is_journaled =
            std::ranges::any_of(handover.reordered, [&](const PartitionMove& other) {
                return other.partition == move.partition && other.topic == move.topic;
            });
        if (successor != 0 && !is_journaled) {
            journaled.push_back(move);
            moves.push_back(std::move(move));
        }
    }
    if (keep_what_fits(journaled) > 0) {
        return {};
    }
    handover.reordered = std::move(journaled);
    return moves;
}

}  // namespace

Successors::Successors(const ClusterView& view, const Operation* restarting)
    : eligible_(weigh(view).alive), min_isr_(view.kafka) {
    const auto leaving =
        restarting == nullptr ? BrokerSet(eligible_.size()) : brokers_in_turn(*restarting, view);
    for (std::size_t i = 0; i < eligible_.size(); ++i) {
        eligible_[i] = eligible_[i] && !leaving[i] &&
                       !view.own.drained.contains(view.kafka.partitions.brokers()[i]);
    }
}

std::optional<std::size_t> Successors::find(const PartitionView& partition) const {
    for (std::size_t i = 0; i < partition.replicas.size(); ++i) {
        if ((partition.isr >> i & 1U) != 0 && eligible_[partition.replicas[i]] &&
            std::popcount(partition.isr) >= min_isr_.under(partition, i).value_or(kMaxReplicas)) {
            return i;
        }
    }
    return std::nullopt;
}

void note_traffic(HandoverState& handover, const ClusterView& view,
                  const std::vector<std::string>& asked, const BusyTopics& busy) {
    const auto& table = view.kafka.partitions;
    std::map<std::int32_t, std::string> names;
    for (const auto& name : asked) {
        if (const auto* const node = find_node(view, name)) {
            names[node->id] = name;
        }
    }
    for (const auto& topic : table.topics()) {
        // A group or transaction coordinator serves its clients without writing anything.
        bool may_be_busy = topic.internal || topic.name == kafka::kCanaryTopic;
        bool is_measured = false;
        for (auto place = topic.first; place < topic.first + topic.count && !may_be_busy; ++place) {
            const auto partition = table.at(place);
            if (partition.leader < 0) {
                continue;
            }
            const auto leader = partition.replicas[static_cast<std::size_t>(partition.leader)];
            if (const auto name = names.find(table.brokers()[leader]); name != names.end()) {
                const auto reported = busy.find(name->second);
                may_be_busy = reported == busy.end() || reported->second.contains(topic.name);
                is_measured = true;
            }
        }
        if (is_measured && !may_be_busy) {
            handover.idle_topics.insert(topic.name);
        }
    }
}

bool is_idle(const HandoverState& handover, const PartitionTable& table, std::size_t place) {
    return handover.idle_topics.contains(table.topics()[table.at(place).topic].name);
}

// With ZooKeeper, a reorder stalls clients as long as the stop itself does.
bool hands_over_leaders(const ClusterView& view) {
    return has_controllers(view) && !needs_zookeeper(view);
}

std::size_t handed_over_at_once(std::size_t partitions) {
    return std::max(kLeastAtOnce, partitions / kMostSteps);
}

bool hand_over_leaders(Operation& operation, LeaderState& leaders, const Situation& now,
                       Step& step) {
    auto& progress = leaders.handover;
    const auto& batch =
        std::ranges::find(operation.nodes, Turn::in_hand, &OperationNode::turn)->command_id;
    if (progress.batch != batch) {
        progress = {.batch = batch, .began = now.now};
        for (const auto& node : operation.nodes) {
            if (node.turn == Turn::in_hand && !now.view.agentless) {
                step.traffic_wanted.push_back(node.name);
            }
        }
    }
    if (progress.is_over || now.now - progress.began >= kHandoverPatience) {
        return true;
    }
    const auto* const controller = way_to_controller(now.view);
    if (step.traffic_wanted.empty() && controller != nullptr && missing_facts(now.view).empty() &&
        *now.view.kafka.taken > progress.ordered) {
        const auto& table = now.view.kafka.partitions;
        auto next = find_successions(operation, now.view, progress);
        progress.is_over = next.empty();
        if (progress.is_over) {
            return true;
        }
        const auto at_once = handed_over_at_once(next.size() + progress.tried.size());
        next.resize(std::min(next.size(), at_once));
        for (const auto& one : next) {
            progress.tried.insert(table.name(one.place));
        }
        if (auto moves = journal_reorders(next, table, operation.handover); !moves.empty()) {
            leaders.reorders.since = now.now;
            step.orders.push_back(
                ReorderOrder{.node = controller->name, .moves = std::move(moves)});
        }
        order_elections(table, next, *controller, step);
        progress.ordered = now.now;
        step.has_progressed = true;
    }
    step.waits.push_back(
        {.code = "HANDING_OVER", .message = "moving partition leadership to other brokers"});
    return false;
}

}  // namespace ballast::coordinator
