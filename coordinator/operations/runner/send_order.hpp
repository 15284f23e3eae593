// An order on its way to an agent.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <chrono>
#include <cstdint>
#include <string>

#include "common/agent_api/agent.hpp"
#include "common/base/clock.hpp"
#include "coordinator/operations/step.hpp"

namespace ballast::coordinator {

// The commands that agents journal. All but a claim are void kOrderLife after they were decided:
// what was right by then need not be any more. Pure.
agent_api::Command to_command(const ClaimOrder& order, std::uint64_t epoch);
agent_api::Command to_command(const RestartOrder& order, std::uint64_t epoch, WallTime decided);
agent_api::Command to_command(const AgentUpgradeOrder& order, std::uint64_t epoch,
                              WallTime decided);
agent_api::Command to_command(const StopOrder& order, std::uint64_t epoch, WallTime decided);

// Errors: unreachable and timed_out (nobody knows whether it came), refused with the agent's or
// Kafka's code, invalid.
boost::asio::awaitable<Result<OrderState>> send_order(agent_api::Agent& agent, const Order& order,
                                                      std::uint64_t epoch, WallTime decided,
                                                      std::chrono::milliseconds limit);

using ElectedPartitions = std::set<std::pair<std::string, std::int32_t>>;

// Returns the partitions that got a new leader.
boost::asio::awaitable<Result<ElectedPartitions>> send_election(agent_api::Agent& agent,
                                                                const ElectionOrder& order,
                                                                std::chrono::milliseconds limit);

// A platform replaces a pod without asking its agent. If that node could not start with its present
// configuration, its agent must first accept the new one. The view is read before the first wait.
boost::asio::awaitable<Result<void>> check_new_start(agent_api::Agent& agent,
                                                     const RestartOrder& order,
                                                     const ClusterView& view,
                                                     std::chrono::milliseconds limit);

}  // namespace ballast::coordinator
