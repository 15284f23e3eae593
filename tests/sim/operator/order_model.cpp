// What the modeled agents and Kafka do with the orders of an operation.
#include <algorithm>
#include <variant>

#include "tests/sim/operator/cluster_model.hpp"

namespace ballast::sim::operators {

using namespace coordinator;

Result<OrderState> ClusterModel::reassign(const std::vector<PartitionMove>& moves) {
    bool is_refused = false;
    for (const auto& move : moves) {
        auto& partition = topics_.at(move.topic).at(static_cast<std::size_t>(move.partition));
        const auto is_known = [&](int id) {
            return quorum_ == Quorum::kraft
                       ? registered_.contains(id) && !cordoned_.contains(id)
                       : sessions_.contains(id) || std::ranges::count(partition.replicas, id) > 0;
        };
        if (move.to.empty()) {
            is_refused = (!partition.cancel(quorum_) && partition.is_running()) || is_refused;
        } else if (std::ranges::all_of(move.to, is_known)) {
            partition.submit(quorum_, move.to);
        } else {
            is_refused = true;
        }
        leave_isr(partition);
    }
    return is_refused
               ? fail(ErrorKind::refused, "the list is invalid", "INVALID_REPLICA_ASSIGNMENT")
               : Result<OrderState>(OrderState::done);
}

Result<OrderState> ClusterModel::ask_kafka(const Order& order) {
    if (const auto* const moving = std::get_if<MoveOrder>(&order)) {
        return reassign(moving->moves);
    }
    if (const auto* const reorder = std::get_if<ReorderOrder>(&order)) {
        return reassign(reorder->moves);
    }
    if (const auto* const throttle = std::get_if<BrokerThrottleOrder>(&order)) {
        if (throttle->rate > 0) {
            throttled_brokers_.insert(throttle->broker);
        } else {
            throttled_brokers_.erase(throttle->broker);
        }
    } else if (const auto* const election = std::get_if<ElectionOrder>(&order)) {
        elect_preferred(election->partitions);
    } else if (const auto* const vote = std::get_if<VoteOrder>(&order);
               vote != nullptr && !set_voter(vote->controller.id, vote->adds)) {
        return fail(ErrorKind::timed_out, "the controller has not caught up");
    } else if (const auto* const lists = std::get_if<TopicThrottleOrder>(&order)) {
        for (const auto& topic : lists->topics) {
            if (topic.senders.empty() && topic.takers.empty()) {
                throttled_topics_.erase(topic.topic);
            } else {
                throttled_topics_.insert(topic.topic);
            }
        }
    }
    return OrderState::done;
}

Result<OrderState> ClusterModel::obey(const Order& order, std::uint64_t epoch) {
    const auto found = nodes_.find(node_of(order));
    if (found == nodes_.end() || !found->second.runs) {
        return fail(ErrorKind::unreachable, "connection refused");
    }
    auto& node = found->second;
    check_not_replaced();
    if (std::holds_alternative<ClaimOrder>(order)) {
        node.epoch = epoch;
    } else if (const auto* const offered = std::get_if<OfferOrder>(&order)) {
        offer(offered->node, offered->document);
    } else if (std::holds_alternative<SetSettingsOrder>(order) ||
               std::holds_alternative<TrySettingsOrder>(order) ||
               std::holds_alternative<StoreSettingsOrder>(order)) {
        return change_settings(node, order);
    } else if (const auto* const restart = std::get_if<RestartOrder>(&order)) {
        if (restart->incarnation.empty()) {
            return start_crashed(node, *restart);
        }
        if (restart->incarnation != std::to_string(node.incarnation)) {
            return fail(ErrorKind::refused, "another JVM is running", "WRONG_INCARNATION");
        }
        if (voters_.size() > 1) {
            check_may_stop(restart->node);
        }
        if (node.role == Role::kafka) {
            end_session(node.id);
        }
        if (!restart->document.empty()) {
            offer(restart->node, restart->document);
        }
        store_settings(restart->dynamic);
        node.crash = {.proven = node.crash.proven};
        start_jvm(node);
        return OrderState::accepted;
    } else if (!std::holds_alternative<CanaryOrder>(order)) {
        return serves(node) ? ask_kafka(order)
                            : fail(ErrorKind::unreachable, "the broker is not serving");
    }
    return OrderState::done;
}

}  // namespace ballast::sim::operators
