// An order on its way to an agent.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <chrono>
#include <cstdint>
#include <string>

#include "common/agent_api/agent.hpp"
#include "common/base/clock.hpp"
#include "coordinator/operations/advance.hpp"

namespace ballast::coordinator {

// Of a claim, a restart or an upgrade. All but a claim is void kOrderLife after it was decided:
// what was right by then need not be any more. Pure.
agent_api::Command to_command(const Order& order, std::uint64_t epoch, WallTime decided);

// Errors: unreachable and timed_out (nobody knows whether it came), refused with the agent's or
// Kafka's code, invalid.
boost::asio::awaitable<Result<OrderState>> send_order(agent_api::Agent& agent, const Order& order,
                                                      std::uint64_t epoch, WallTime decided,
                                                      std::chrono::milliseconds limit);

using ElectedPartitions = std::set<std::pair<std::string, std::int32_t>>;

// Sends an order of the kind `elect`, and returns the partitions that got a new leader.
boost::asio::awaitable<Result<ElectedPartitions>> send_election(agent_api::Agent& agent,
                                                                const Order& order,
                                                                std::chrono::milliseconds limit);

// A platform replaces a pod without asking its agent. If that node could not start with its present
// configuration, its agent must first accept the new one. The view is read before the first wait.
boost::asio::awaitable<Result<void>> check_new_start(agent_api::Agent& agent, const Order& order,
                                                     const ClusterView& view,
                                                     std::chrono::milliseconds limit);

}  // namespace ballast::coordinator
