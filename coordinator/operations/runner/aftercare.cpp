#include "coordinator/operations/runner/aftercare.hpp"

#include <fmt/format.h>
#include <variant>

#include "coordinator/operations/drains/drained_brokers.hpp"
#include "coordinator/operations/leaders/replica_orders.hpp"
#include "coordinator/operations/moves/move_limits.hpp"
#include "coordinator/operations/runner/send_order.hpp"
#include "coordinator/operations/settings/new_settings.hpp"

namespace ballast::coordinator {

Situation Aftercare::situation(std::uint64_t epoch) const {
    return {.view = parts_.view(),
            .epoch = epoch,
            .now = parts_.clock.steady(),
            .wall = parts_.clock.wall()};
}

boost::asio::awaitable<bool> Aftercare::send(Order order, std::uint64_t epoch,
                                             std::chrono::milliseconds limit) {
    auto* const agent = parts_.agent(node_of(order));
    if (agent == nullptr) {
        co_return false;
    }
    const auto sent = co_await send_order(*agent, order, epoch, parts_.clock.wall(), limit);
    if (const bool is_refused = !sent && sent.error().kind == ErrorKind::refused;
        std::holds_alternative<ReorderOrder>(order) &&
        !std::exchange(is_reorder_refused_, is_refused) && is_refused) {
        parts_.log("the replica order from before a restart cannot be restored yet: " +
                   sent.error().message);
    }
    co_return sent.has_value();
}

boost::asio::awaitable<void> Aftercare::tend_leaders(std::uint64_t epoch) {
    // An attached cluster gets no change that nobody asked for.
    const auto attached = parts_.view().agentless;
    const auto last =
        std::find_if(book_.all().rbegin(), book_.all().rend(),
                     [](const Operation& one) { return one.work.kind != OperationKind::drain; });
    if (attached && (!attached->allows_changes || last == book_.all().rend())) {
        co_return;
    }
    const auto next = attached ? return_leaders_after_cancel(leaders_, *last, situation(epoch))
                               : look_after_leaders(leaders_, situation(epoch));
    for (const auto& event : next.events) {
        parts_.log(event);
    }
    for (const auto& order : next.orders) {
        co_await send(order, epoch, RunnerTimes{}.answer);  // The next metadata shows the result.
    }
}

boost::asio::awaitable<void> Aftercare::lift_limits_left(std::uint64_t epoch) {
    constexpr std::chrono::seconds kLiftAgain{5};
    if (parts_.clock.steady() < lifted_again_) {
        co_return;
    }
    lifted_again_ = parts_.clock.steady() + kLiftAgain;
    for (const auto& [id, order] : limits_left(book_.all(), situation(epoch))) {
        if (!co_await send(order, epoch, RunnerTimes{}.throttle)) {
            continue;
        }
        if (auto* const operation = book_.find_to_change(id); operation != nullptr) {
            note_lifted(operation->moves, order);
            parts_.log(fmt::format("{}: removed the replication throttle of {}", id,
                                   std::holds_alternative<BrokerThrottleOrder>(order)
                                       ? node_of(order)
                                       : "its topics"));
            (void)co_await keep_(*operation);
        }
    }
}

boost::asio::awaitable<void> Aftercare::restore_orders_left(std::uint64_t epoch) {
    std::vector<ReorderOrder> orders;
    std::vector<std::string> changed;
    for (const auto& operation : book_.all()) {
        const auto before = operation.handover.reordered.size();
        if (before == 0 || acts(operation.state) || is_open_drain(operation)) {
            reorders_.erase(operation.id);
            continue;
        }
        if (auto restore = restore_replica_orders(*book_.find_to_change(operation.id),
                                                  reorders_[operation.id], situation(epoch))) {
            orders.push_back(*std::move(restore));
        }
        if (operation.handover.reordered.size() != before) {
            changed.push_back(operation.id);
        }
    }
    leave_to_rebalance(orders, book_.worker());
    for (const auto& id : changed) {
        if (const auto* const operation = book_.find(id)) {
            (void)co_await keep_(*operation);  // The runner repeats a failed write.
        }
    }
    for (const auto& order : orders) {
        co_await send(order, epoch, RunnerTimes{}.answer);
    }
}

boost::asio::awaitable<void> Aftercare::remove_overrides_left(std::uint64_t epoch) {
    const auto left = std::ranges::find_if(book_.all(), has_left_overrides);
    if (left == book_.all().end()) {
        co_return;
    }
    const auto id = left->id;
    const auto order =
        order_to_store(undone_overrides(left->work.document.rollout), overrides_, situation(epoch));
    if (!order || !co_await send(*order, epoch, RunnerTimes{}.answer)) {
        co_return;
    }
    if (auto* const operation = book_.find_to_change(id)) {
        operation->work.document.rollout.overrides.clear();
        parts_.log(id + ": removed the overrides of its trial");
        (void)co_await keep_(*operation);
    }
}

}  // namespace ballast::coordinator
