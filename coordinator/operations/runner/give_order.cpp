#include "coordinator/operations/runner/give_order.hpp"

#include "coordinator/operations/runner/quorum_orders.hpp"
#include "coordinator/operations/runner/send_order.hpp"

namespace ballast::coordinator {

namespace net = boost::asio;

net::awaitable<Result<OrderState>> give_order(const RunnerParts& parts, const RunnerTimes& times,
                                              agent_api::Agent& agent, const Order& order,
                                              std::uint64_t epoch, WallTime decided) {
    if (order.kind == OrderKind::hand_back) {
        co_return co_await hand_back(parts.agent, order);
    }
    if (order.kind == OrderKind::restart && parts.replace &&
        (order.dynamic.empty() || !order.document.empty())) {
        CO_TRY_VOID(co_await check_new_start(agent, order, parts.view(), times.answer));
        // A new pod needs the document for its first start.
        // NOLINTNEXTLINE(cppcoreguidelines-avoid-capturing-lambda-coroutines): awaited below
        const auto offer = [&]() -> net::awaitable<void> {
            if (!order.document.empty()) {
                (void)co_await agent_api::offer_document(agent, {}, order.document, times.answer);
            }
        };
        CO_TRY(const bool is_replaced, co_await parts.replace(order.node, offer));
        if (is_replaced) {
            co_return OrderState::accepted;
        }
    }
    const bool is_throttle =
        order.kind == OrderKind::limit || order.kind == OrderKind::limit_topics;
    co_return co_await send_order(agent, order, epoch, decided,
                                  is_throttle ? times.throttle : times.answer);
}

}  // namespace ballast::coordinator
