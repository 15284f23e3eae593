#include "coordinator/operations/runner/give_order.hpp"

#include <algorithm>
#include <utility>
#include <variant>

#include "coordinator/agents/concurrent_calls.hpp"
#include "coordinator/operations/runner/quorum_orders.hpp"
#include "coordinator/operations/wait_times.hpp"

namespace ballast::coordinator {

namespace net = boost::asio;

namespace {

bool concerns_only_its_node(const Order& order) {
    return std::holds_alternative<ClaimOrder>(order) ||
           std::holds_alternative<CanaryOrder>(order) ||
           std::holds_alternative<OfferOrder>(order) ||
           std::holds_alternative<BrokerThrottleOrder>(order);
}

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

net::awaitable<void> give_and_note(const RunnerParts& parts, const RunnerTimes& times,
                                   const Order& order, std::uint64_t epoch, WallTime decided,
                                   GivenOrders& given) {
    auto* const agent = parts.agent(node_of(order));
    if (agent == nullptr) {
        co_return;
    }
    const auto sent = parts.clock.steady();
    Result<OrderState> state = OrderState::done;
    if (const auto* const election = std::get_if<ElectionOrder>(&order); election == nullptr) {
        state = co_await give_order(parts, times, *agent, order, epoch, decided);
    } else if (auto elected = co_await send_election(*agent, *election, times.answer)) {
        given.elected.merge(*elected);
    } else {
        state = std::unexpected(elected.error());
    }
    given.answers.push_back(
        {.order = order,
         .state = std::move(state),
         .took = std::chrono::ceil<std::chrono::milliseconds>(parts.clock.steady() - sent)});
}

}  // namespace

bool GivenOrders::is_news() const {
    const auto has_succeeded = [](const Answer& one) { return one.state.has_value(); };
    const auto has_changed_something = [&](const Answer& one) {
        if (std::holds_alternative<ElectionOrder>(one.order)) {
            return !elected.empty();
        }
        if (std::holds_alternative<SetSettingsOrder>(one.order) ||
            std::holds_alternative<AgentUpgradeOrder>(one.order)) {
            return *one.state == OrderState::done;
        }
        return !is_routine(one.order);
    };
    return std::ranges::all_of(answers, has_succeeded) &&
           std::ranges::any_of(answers, has_changed_something);
}

void RecentMoves::drop_repeats(std::vector<Order>& orders, SteadyTime now,
                               std::chrono::milliseconds pause) {
    std::erase_if(sent_, [&](const auto& one) { return now - one.second >= pause; });
    std::erase_if(orders, [&](const Order& one) {
        const auto* const order = std::get_if<MoveOrder>(&one);
        const auto is_same = [&](const auto& sent) { return sent.first == order->moves; };
        return order != nullptr && std::ranges::any_of(sent_, is_same);
    });
    for (const auto& one : orders) {
        if (const auto* const order = std::get_if<MoveOrder>(&one)) {
            sent_.emplace_back(order->moves, now);
        }
    }
}

net::awaitable<GivenOrders> give_orders(const RunnerParts& parts, const RunnerTimes& times,
                                        std::vector<Order> orders, std::uint64_t epoch,
                                        WallTime decided) {
    constexpr std::size_t kMostAtOnce = 32;
    GivenOrders given;
    std::vector<net::awaitable<void>> calls;
    for (std::size_t i = 0; i < orders.size(); ++i) {
        calls.push_back(give_and_note(parts, times, orders[i], epoch, decided, given));
        if (i + 1 == orders.size() || orders[i + 1].index() != orders[i].index() ||
            !concerns_only_its_node(orders[i]) || calls.size() == kMostAtOnce) {
            co_await run_concurrently(std::exchange(calls, {}));
        }
    }
    co_return given;
}

}  // namespace ballast::coordinator
