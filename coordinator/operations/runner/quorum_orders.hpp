// What takes several agents, for controllers on nodes of their own.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <functional>

#include "common/agent_api/agent.hpp"
#include "coordinator/operations/step.hpp"

namespace ballast::coordinator {

using AgentByName = std::function<agent_api::Agent*(const std::string& node)>;

// Retires the controllers, gives each partition's znode the version that they had counted, and lets
// ZooKeeper forget them. Can be repeated. Errors: those of the agents.
boost::asio::awaitable<Result<OrderState>> hand_back(AgentByName agents, HandBackOrder order);

// To each node that reports other controllers than the cluster has. Its next report tells the
// outcome.
boost::asio::awaitable<void> introduce_controllers(AgentByName agents, const ClusterView& view,
                                                   std::chrono::milliseconds limit);

}  // namespace ballast::coordinator
