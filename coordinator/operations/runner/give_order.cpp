#include "coordinator/operations/runner/give_order.hpp"

#include <variant>

#include "coordinator/operations/runner/quorum_orders.hpp"
#include "coordinator/operations/runner/send_order.hpp"

namespace ballast::coordinator {

namespace net = boost::asio;

net::awaitable<Result<OrderState>> give_order(const RunnerParts& parts, const RunnerTimes& times,
                                              agent_api::Agent& agent, const Order& order,
                                              std::uint64_t epoch, WallTime decided) {
    if (const auto* const back = std::get_if<HandBackOrder>(&order)) {
        co_return co_await hand_back(parts.agent, *back);
    }
    const auto* const restart = std::get_if<RestartOrder>(&order);
    if (restart != nullptr && parts.replace &&
        (restart->dynamic.empty() || !restart->document.empty())) {
        CO_TRY_VOID(co_await check_new_start(agent, *restart, parts.view(), times.answer));
        // A new pod needs the document for its first start.
        // NOLINTNEXTLINE(cppcoreguidelines-avoid-capturing-lambda-coroutines): awaited below
        const auto offer = [&]() -> net::awaitable<void> {
            if (!restart->document.empty()) {
                (void)co_await agent_api::offer_document(agent, {}, restart->document,
                                                         times.answer);
            }
        };
        CO_TRY(const bool is_replaced, co_await parts.replace(restart->node, offer));
        if (is_replaced) {
            co_return OrderState::accepted;
        }
    }
    const bool is_throttle = std::holds_alternative<BrokerThrottleOrder>(order) ||
                             std::holds_alternative<TopicThrottleOrder>(order);
    co_return co_await send_order(agent, order, epoch, decided,
                                  is_throttle ? times.throttle : times.answer);
}

}  // namespace ballast::coordinator
