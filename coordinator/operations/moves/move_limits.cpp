#include "coordinator/operations/moves/move_limits.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <map>
#include <set>
#include <utility>
#include <variant>

#include "common/base/units.hpp"
#include "coordinator/operations/moves/move_state.hpp"
#include "coordinator/operations/moves/move_survey.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/stops/settled.hpp"

namespace ballast::coordinator {
namespace {

constexpr std::chrono::seconds kOrderedAgain{2};  // an order that was not obeyed
constexpr std::size_t kLongestList = 32'767;      // bytes of a string in Kafka's protocol
constexpr std::size_t kMostThrottledTopics = 1000;

std::int64_t copies_of(const Moves& moves, const PartitionMove& move) {
    return moves.back ? copies_made(move.to, move.from) : copies_made(move.from, move.to);
}

bool moves_bytes(const Operation& operation) {
    return operation.moves.on_disks ||
           std::ranges::any_of(*operation.moves.all, [&](const PartitionMove& move) {
               return copies_of(operation.moves, move) > 0;
           });
}

std::vector<std::int32_t> brokers_of(const Operation& operation) {
    std::set<std::int32_t> all;
    for (const auto& move : *operation.moves.all) {
        all.insert(move.from.begin(), move.from.end());
        all.insert(move.to.begin(), move.to.end());
    }
    if (operation.moves.on_disks) {
        for (const auto& move : *operation.moves.on_disks) {
            all.insert(move.broker);
        }
    }
    return {all.begin(), all.end()};
}

// Brokers send what others do not have yet; those that lose theirs go on unlimited, or they would
// fall out of sync.
TopicLimit entries_of(const Moves& moves, std::size_t index) {
    const auto& move = (*moves.all)[index];
    const auto& have = moves.back ? move.to : move.from;
    TopicLimit entries{.topic = move.topic};
    for (const auto id : have) {
        entries.senders += fmt::format(",{}:{}", move.partition, id);
    }
    for (const auto id : moves.back ? move.from : move.to) {
        if (std::ranges::find(have, id) == have.end()) {
            entries.takers += fmt::format(",{}:{}", move.partition, id);
        }
    }
    return entries;
}

std::vector<TopicLimit> topic_limits(const Moves& moves, const std::vector<std::size_t>& listed) {
    std::map<std::string, TopicLimit> topics;
    for (const auto index : listed) {
        const auto entries = entries_of(moves, index);
        auto& topic = topics[entries.topic];
        topic.senders += entries.senders;
        topic.takers += entries.takers;
    }
    std::vector<TopicLimit> out;
    out.reserve(topics.size());
    for (const auto& [name, topic] : topics) {
        out.push_back(
            {.topic = name, .senders = topic.senders.substr(1), .takers = topic.takers.substr(1)});
    }
    return out;
}

std::vector<TopicLimit> no_topic_limits(const Moves& moves) {
    std::set<std::string_view> names;
    std::vector<TopicLimit> out;
    for (const auto& move : *moves.all) {
        if (names.insert(move.topic).second) {
            out.push_back({.topic = move.topic});
        }
    }
    return out;
}

// As fast as clients do not feel it, and never slower than what they write comes in.
void adjust(const Operation& operation, MoveState& moving, const MoveProgress& progress,
            const Situation& now) {
    if (operation.moves.limit > 0) {
        moving.throttle.rate = operation.moves.limit;
        return;
    }
    const bool is_due =
        moving.throttle.rate > 0 && now.now - moving.throttle.adjusted >= AutoThrottle::kInterval;
    if (is_due || moving.throttle.rate == 0) {
        moving.throttle.adjusted = now.now;
    }
    // If no bytes seem to be left, the rate is unknown.
    const auto copied_by = [&](std::int32_t id) -> std::int64_t {
        const auto share = operation.moves.on_disks
                               ? 1 / static_cast<double>(operation.moves.limited_brokers.size())
                               : moving.throttle.shares[id];
        return progress.bytes.done >= progress.bytes.all
                   ? -1
                   : std::llround(share * static_cast<double>(progress.rate));
    };
    moving.throttle.rate = INT64_MAX;
    for (const auto id : operation.moves.limited_brokers) {
        auto& throttle = moving.throttle.automatic[id];
        const auto* const node = serving_broker(now.view, id);
        if (node != nullptr && node->clients_wait) {
            throttle.sample(*node->clients_wait);
        }
        if (is_due) {
            throttle.adjust(copied_by(id), moving.inbound);
        }
        moving.throttle.rate = std::min(moving.throttle.rate, throttle.rate());
    }
}

std::size_t throttles_under_way(const ThrottleState& throttle, const Situation& now) {
    return now.now < throttle.may_arrive_until ? throttle.unanswered : 0;
}

bool may_order(const ThrottleState& throttle, const Situation& now) {
    return throttle.unconfirmed == 0 || now.now - throttle.ordered >= kOrderedAgain;
}

// A throttle would let such a plan through within a second. The brokers' measurements count, once
// there are any, and a partition that they have not measured may be large.
bool is_tiny(const Moves& moves, const MoveState& moving) {
    if (moves.on_disks || !moves.limited_brokers.empty()) {
        return false;
    }
    auto left =
        moves.limit > 0 ? std::min(moves.limit, AutoThrottle::kFirst) : AutoThrottle::kFirst;
    for (std::size_t i = 0; i < moves.all->size(); ++i) {
        const auto& move = (*moves.all)[i];
        const auto copies = copies_of(moves, move);
        const auto size = i < moving.sizes.size() ? moving.sizes[i] : MoveState::Size();
        if (copies > 0 && size.broker < 0 && moving.throttle.has_asked_for_sizes) {
            return false;
        }
        left -= copies * std::max(move.bytes, size.bytes);
    }
    return left > moving.inbound;
}

// If no move is listed, the lists of all topics are removed. Empty if no broker serves.
std::optional<TopicThrottleOrder> topics_order(const Moves& moves, const ClusterView& view,
                                               const std::vector<std::size_t>& listed) {
    const auto* const broker = any_serving_broker(view);
    if (broker == nullptr) {
        return std::nullopt;
    }
    return TopicThrottleOrder{
        .node = broker->name,
        .topics = listed.empty() ? no_topic_limits(moves) : topic_limits(moves, listed),
        .throttled = listed};
}

void order_topics(const Moves& moves, const ClusterView& view,
                  const std::vector<std::size_t>& listed, Step& step) {
    if (auto order = topics_order(moves, view, listed)) {
        step.orders.push_back(*std::move(order));
    }
}

void tell_throttle_problem(const ThrottleState& throttle, Step& step) {
    if (!throttle.problem.empty()) {
        step.waits.push_back(
            {.code = "KAFKA_REFUSES",
             .message = "a replication throttle cannot be changed: " + throttle.problem});
    }
}

BrokerThrottleOrder limit_of(const Moves& moves, const NodeView& node, std::int64_t rate) {
    return {
        .node = node.name, .broker = node.id, .rate = rate, .of_disks = moves.on_disks != nullptr};
}

}  // namespace

const NodeView* serving_broker(const ClusterView& view, std::int32_t id) {
    const auto* const node = find_broker(view, id);
    return node != nullptr && node->state == node_state::kServing && is_fresh(view, node->heard)
               ? node
               : nullptr;
}

const NodeView* any_serving_broker(const ClusterView& view) {
    const auto found = std::ranges::find_if(view.nodes, [&](const NodeView& node) {
        return node.role == Role::kafka && serving_broker(view, node.id) != nullptr;
    });
    return found == view.nodes.end() ? nullptr : &*found;
}

std::vector<std::size_t> choose_throttled(const Moves& moves,
                                          const std::vector<std::size_t>& candidates) {
    std::map<std::string_view, std::size_t> lengths;
    std::vector<std::size_t> chosen;
    for (const auto index : candidates) {
        const auto& topic = (*moves.all)[index].topic;
        const auto known = lengths.find(topic);
        if (known == lengths.end() ? lengths.size() >= kMostThrottledTopics
                                   : known->second > kLongestList) {
            continue;
        }
        const auto entries = entries_of(moves, index);
        if (!entries.takers.empty() &&
            (lengths[topic] += std::max(entries.senders.size(), entries.takers.size())) <=
                kLongestList) {
            chosen.push_back(index);
        }
    }
    std::ranges::sort(chosen);
    return chosen;
}

bool keep_limits(Operation& operation, MoveState& moving, const Situation& now, Step& step) {
    if (!moves_bytes(operation)) {
        return true;
    }
    moving.throttle.is_needed = !is_tiny(operation.moves, moving);
    if (!moving.throttle.is_needed) {
        return std::exchange(moving.throttle.has_asked_for_sizes, true);
    }
    const auto brokers = brokers_of(operation);
    operation.moves.limited_brokers = brokers;
    adjust(operation, moving, step.moved, now);
    const auto rate_of = [&](std::int32_t id) {
        return operation.moves.limit > 0 ? operation.moves.limit
                                         : moving.throttle.automatic[id].rate();
    };
    operation.moves.limited_topics = !operation.moves.on_disks;
    std::vector<const NodeView*> without;
    for (const auto id : brokers) {
        const auto* const node = serving_broker(now.view, id);
        const auto at = moving.throttle.limits.find(id);
        if (node != nullptr && (at == moving.throttle.limits.end() || at->second != rate_of(id))) {
            without.push_back(node);
        }
    }
    const bool topics_stand = moving.throttle.to_throttle.empty() ||
                              moving.throttle.topics == ThrottleState::Topics::limited;
    if (without.empty() && topics_stand) {
        moving.throttle.problem.clear();
    }
    tell_throttle_problem(moving.throttle, step);
    if ((!without.empty() || !topics_stand) && may_order(moving.throttle, now)) {
        const auto earlier = step.orders.size();
        if (!topics_stand) {
            order_topics(operation.moves, now.view, moving.throttle.to_throttle, step);
        }
        for (const auto* const node : without) {
            step.orders.push_back(limit_of(operation.moves, *node, rate_of(node->id)));
        }
        moving.throttle.ordered = now.now;
        moving.throttle.unconfirmed = step.orders.size() - earlier;
        moving.throttle.unanswered =
            throttles_under_way(moving.throttle, now) + moving.throttle.unconfirmed;
        moving.throttle.may_arrive_until = now.now + kOrderObeyed;
    }
    // A new rate need not have reached all.
    return topics_stand && std::ranges::all_of(without, [&](const NodeView* node) {
               return moving.throttle.limits.contains(node->id) &&
                      moving.throttle.limits.at(node->id) > 0;
           });
}

bool lift_limits(Operation& operation, ThrottleState& throttle, const Situation& now, Step& step) {
    auto& moves = operation.moves;
    if (throttle.topics == ThrottleState::Topics::free) {
        moves.limited_topics = false;
    }
    std::erase_if(moves.limited_brokers, [&](std::int32_t id) {
        const auto at = throttle.limits.find(id);
        return at != throttle.limits.end() && at->second == 0;
    });
    std::vector<const NodeView*> with;
    for (const auto id : moves.limited_brokers) {
        if (const auto* const node = serving_broker(now.view, id)) {
            with.push_back(node);
        }
    }
    if (!moves.limited_topics && with.empty()) {
        return true;
    }
    step.waits.push_back({.code = "LIMITS_GO", .message = "removing the replication throttles"});
    tell_throttle_problem(throttle, step);
    // A delayed request would set its throttle again after the ledger has forgotten it.
    if (throttles_under_way(throttle, now) == 0 && may_order(throttle, now)) {
        const auto earlier = step.orders.size();
        if (moves.limited_topics) {
            order_topics(moves, now.view, {}, step);
        }
        for (const auto* const node : with) {
            step.orders.push_back(limit_of(operation.moves, *node, 0));
        }
        throttle.ordered = now.now;
        throttle.unconfirmed = step.orders.size() - earlier;
    }
    return false;
}

std::vector<LeftLimit> limits_left(const std::deque<Operation>& operations, const Situation& now) {
    std::vector<LeftLimit> left;
    for (const auto& operation : operations) {
        if (is_over(operation.state) && operation.moves.limited_topics) {
            if (auto order = topics_order(operation.moves, now.view, {})) {
                left.push_back({.operation = operation.id, .order = *std::move(order)});
            }
        }
        for (const auto id : operation.moves.limited_brokers) {
            const auto* const node = serving_broker(now.view, id);
            if (is_over(operation.state) && node != nullptr) {
                left.push_back(
                    {.operation = operation.id, .order = limit_of(operation.moves, *node, 0)});
            }
        }
    }
    return left;
}

void note_lifted(Moves& moves, const Order& order) {
    if (const auto* const lifted = std::get_if<BrokerThrottleOrder>(&order)) {
        std::erase(moves.limited_brokers, lifted->broker);
    } else {
        moves.limited_topics = false;
    }
}

}  // namespace ballast::coordinator
