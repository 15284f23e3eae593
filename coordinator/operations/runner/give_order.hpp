// Gives an order other than an election to whoever carries it out: agents, or the platform.
#pragma once

#include "coordinator/operations/runner/operation_runner.hpp"

namespace ballast::coordinator {

// All references outlive the call.
boost::asio::awaitable<Result<OrderState>> give_order(const RunnerParts& parts,
                                                      const RunnerTimes& times,
                                                      agent_api::Agent& agent, const Order& order,
                                                      std::uint64_t epoch, WallTime decided);

}  // namespace ballast::coordinator
