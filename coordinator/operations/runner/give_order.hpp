// Gives the orders of a step to whoever carries them out: agents, or the platform.
#pragma once

#include <chrono>
#include <utility>
#include <vector>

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

    // Whether the next step is due at once. It is not if it would only send the same orders again.
    bool is_news() const;
};

// A step repeats a reassignment until the metadata shows it, and each repetition is more work for
// a controller that is behind already.
class RecentMoves {
  public:
    // Removes the reassignments that were already sent within `pause`.
    void drop_repeats(std::vector<Order>& orders, SteadyTime now, std::chrono::milliseconds pause);

  private:
    std::vector<std::pair<std::vector<PartitionMove>, SteadyTime>> sent_;
};

// They go one after another, except for neighbors that each concern only their own node. All
// references outlive the call.
boost::asio::awaitable<GivenOrders> give_orders(const RunnerParts& parts, const RunnerTimes& times,
                                                std::vector<Order> orders, std::uint64_t epoch,
                                                WallTime decided);

}  // namespace ballast::coordinator
