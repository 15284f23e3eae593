// Gives the orders of a step to whoever carries them out: agents, or the platform.
#pragma once

#include "coordinator/operations/runner/operation_runner.hpp"
#include "coordinator/operations/runner/send_order.hpp"

namespace ballast::coordinator {

struct GivenOrders {
    struct Answer {
        Order order;
        Result<OrderState> state;
        std::chrono::milliseconds took;
    };
    std::vector<Answer> answers;  // None is there for a node that has no agent.
    ElectedPartitions elected;
};

// They go one after another, except for neighbors that each concern only their own node. All
// references outlive the call.
boost::asio::awaitable<GivenOrders> give_orders(const RunnerParts& parts, const RunnerTimes& times,
                                                std::vector<Order> orders, std::uint64_t epoch,
                                                WallTime decided);

}  // namespace ballast::coordinator
