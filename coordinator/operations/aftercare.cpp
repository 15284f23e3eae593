#include "coordinator/operations/aftercare.hpp"

#include <fmt/format.h>
#include "coordinator/operations/move_limits.hpp"
#include "coordinator/operations/replica_orders.hpp"
#include "coordinator/operations/send_order.hpp"

namespace ballast::coordinator {

Situation Aftercare::situation(std::uint64_t epoch) const {
    return {.view = parts_.view(),
            .epoch = epoch,
            .now = parts_.clock.steady(),
            .wall = parts_.clock.wall()};
}

boost::asio::awaitable<bool> Aftercare::send(Order order, std::uint64_t epoch,
                                             std::chrono::milliseconds limit) {
    auto* const agent = parts_.agent(order.node);
    co_return agent != nullptr &&
        (co_await send_order(*agent, order, epoch, parts_.clock.wall(), limit)).has_value();
}

boost::asio::awaitable<void> Aftercare::tend_leaders(std::uint64_t epoch) {
    // An attached cluster gets no change that nobody asked for.
    const auto attached = parts_.view().agentless;
    if (attached && (!attached->allows_changes || book_.all().empty())) {
        co_return;
    }
    const auto next =
        attached ? return_leaders_after_cancel(leaders_, book_.all().back(), situation(epoch))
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
                                   order.topics.empty() ? order.node : "its topics"));
            (void)co_await keep_(*operation);
        }
    }
}

boost::asio::awaitable<void> Aftercare::restore_orders_left(std::uint64_t epoch) {
    // These kinds could want the very order that an earlier operation would undo.
    if (const auto* const worker = book_.worker();
        worker != nullptr && (worker->work.kind == OperationKind::drain ||
                              worker->work.kind == OperationKind::rebalance)) {
        co_return;
    }
    std::vector<Order> orders;
    std::vector<std::string> changed;
    for (const auto& operation : book_.all()) {
        const auto before = operation.handover.reordered.size();
        if (before == 0 || acts(operation.state)) {
            reorders_.erase(operation.id);
            continue;
        }
        restore_replica_orders(*book_.find_to_change(operation.id), reorders_[operation.id],
                               situation(epoch), orders);
        if (operation.handover.reordered.size() != before) {
            changed.push_back(operation.id);
        }
    }
    for (const auto& id : changed) {
        if (const auto* const operation = book_.find(id)) {
            (void)co_await keep_(*operation);  // The runner repeats a failed write.
        }
    }
    for (const auto& order : orders) {
        co_await send(order, epoch, RunnerTimes{}.answer);
    }
}

}  // namespace ballast::coordinator
