// What a change of the Kafka version depends on, read through the agents. The agent outlives each
// call, and `limit` applies to each request. Errors of all: those of Agent::ask().
#pragma once

#include <boost/asio/awaitable.hpp>
#include <chrono>
#include <cstdint>
#include <string>
#include <vector>

#include "common/agent_api/agent.hpp"
#include "common/kafka/dynamic_config.hpp"
#include "common/kafka/features.hpp"

namespace ballast::coordinator {

// The overrides of all topics, internal ones included, and the cluster-wide defaults.
boost::asio::awaitable<Result<std::vector<kafka::DynamicConfig>>> read_cluster_configs(
    agent_api::Agent& agent, std::chrono::milliseconds limit);
// The dynamic configuration of the agent's own broker.
boost::asio::awaitable<Result<std::vector<kafka::DynamicConfig>>> read_broker_configs(
    agent_api::Agent& agent, std::int32_t broker, std::chrono::milliseconds limit);

// Errors also: not_found, with code KAFKA_MISSING unless the agent is too old to know the route.
boost::asio::awaitable<Result<void>> check_installed(agent_api::Agent& agent, std::string version,
                                                     std::chrono::milliseconds limit);
// From the node's disk, so it works while the JVM is down.
boost::asio::awaitable<Result<std::vector<kafka::FeatureLevel>>> read_stored_features(
    agent_api::Agent& agent, std::chrono::milliseconds limit);

}  // namespace ballast::coordinator
